/** Lists the benchmark's protocols and their bugs, and plants a bug in a copy of a protocol. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { copyProject, THIS_CHECKOUT } from '../project-copy.ts';

const ZOO = 'packages/benchmarks/protocol-zoo';
/** Where `npm run install-test-tools` installs Go if the system version is missing or too old. */
const INSTALLED_GO = path.join(os.homedir(), '.barksim', 'go', 'bin', 'go');
export const GO: string = fs.existsSync(INSTALLED_GO) ? INSTALLED_GO : 'go';

export interface Protocol {
  readonly name: string;
  /** The project folder, relative to the repository root. */
  readonly project: string;
  /** The scenario's name on the command line. */
  readonly scenario: string;
  /** The file that bugs are planted in, relative to the project. Protocols with the same file share their bugs. */
  readonly source: string;
}

export const PROTOCOLS: readonly Protocol[] = [
  { name: 'isr', project: ZOO, scenario: 'isr', source: 'isr/isr.ts' },
  { name: 'bank', project: ZOO, scenario: 'bank', source: 'bank/bank.mjs' },
  { name: 'paxos', project: ZOO, scenario: 'paxos', source: 'paxos/paxos.mjs' },
  { name: 'vr', project: ZOO, scenario: 'vr', source: 'vr/vr.mjs' },
  { name: 'percolator', project: ZOO, scenario: 'percolator', source: 'percolator/shard.ts' },
  { name: 'raft', project: 'examples/async-raft', scenario: 'udp', source: 'src/raft.mjs' },
  { name: 'abd', project: ZOO, scenario: 'abd', source: 'abd/abd.mjs' },
  { name: 'go-raft', project: `${ZOO}/go-raft`, scenario: 'clients', source: 'raft.go' },
  { name: 'go-raft-kit', project: `${ZOO}/go-raft`, scenario: 'kit', source: 'raft.go' },
];

export const SETS = ['tuning', 'held-out'] as const;

/** A protocol and the edits that plant a bug in it. Without edits, this is the correct protocol. */
export interface Variant {
  readonly protocol: Protocol;
  readonly edits?: readonly (readonly [right: string, wrong: string])[];
}

export interface ProtocolBug extends Required<Variant> {
  /** Starts with the protocol's name, as in `isr/shrinks-early`. */
  readonly name: string;
  /** Whether barksim may be tuned on this bug (`tuning`) or only evaluated on it (`held-out`). */
  readonly set: (typeof SETS)[number];
  readonly mistake: string;
  readonly isMissingCode: boolean;
  /** For Node.js programs, an extra edit that inserts `wrongIf(condition)` to log when the bug takes effect. */
  readonly witness?: readonly [planted: string, witnessed: string];
}

export function readBugs(): ProtocolBug[] {
  const file = path.join(THIS_CHECKOUT, ZOO, 'bugs.json');
  const listed: Omit<ProtocolBug, 'protocol'>[] = JSON.parse(fs.readFileSync(file, 'utf8'));
  return PROTOCOLS.flatMap((protocol) => {
    const listedAs = PROTOCOLS.find(({ source }) => source === protocol.source)!.name;
    const own = listed.filter(({ name }) => name.startsWith(`${listedAs}/`));
    return own.map((bug) => ({ ...bug, name: bug.name.replace(listedAs, protocol.name), protocol }));
  });
}

/** Returns the protocol's source with the bug planted. Throws unless each edit matches exactly once. */
export function sourceOf({ protocol: { project, source }, edits = [] }: Variant): string {
  let text = fs.readFileSync(path.join(THIS_CHECKOUT, project, source), 'utf8');
  for (const [right, wrong] of edits) {
    const parts = text.split(right);
    if (parts.length !== 2)
      throw new Error(`expected one ${JSON.stringify(right)} in ${source}, found ${parts.length - 1}: fix bugs.json`);
    text = parts.join(wrong);
  }
  return text;
}

/** Copies the protocol's project to `directory`, plants the bug and links the copy to barksim in `checkout`. */
export function plant(variant: Variant, directory: string, checkout = THIS_CHECKOUT): void {
  const { project, source } = variant.protocol;
  copyProject(path.join(THIS_CHECKOUT, project), directory, checkout);
  fs.writeFileSync(path.join(directory, source), sourceOf(variant));
  if (!source.endsWith('.go')) return;
  // When barksim runs as root, servers run as `nobody` and need access to the directory.
  fs.chmodSync(directory, 0o755);
  // Strip paths so that every copy builds the same binary and produces the same runs.
  const args = ['build', '-trimpath', '-buildvcs=false'];
  execFileSync(GO, args, { cwd: directory });
}
