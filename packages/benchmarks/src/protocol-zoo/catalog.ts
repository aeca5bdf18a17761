/** Lists the zoo's protocols and their bugs, and plants a bug in a copy of a protocol. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { copyProject, THIS_CHECKOUT } from '../project-copy.ts';

const ZOO = 'packages/benchmarks/protocol-zoo';
/** `npm run install-test-tools` puts Go there if the machine's own is missing or too old. */
const INSTALLED_GO = path.join(os.homedir(), '.barksim', 'go', 'bin', 'go');
export const GO: string = fs.existsSync(INSTALLED_GO) ? INSTALLED_GO : 'go';

export interface Protocol {
  readonly name: string;
  /** Relative to the root of the repository. */
  readonly project: string;
  /** The scenario's name on the command line. */
  readonly scenario: string;
  /** The file that bugs edit, relative to the project. Protocols with the same file share their bugs. */
  readonly source: string;
}

export const PROTOCOLS: readonly Protocol[] = [
  { name: 'isr', project: ZOO, scenario: 'isr', source: 'isr/isr.ts' },
  { name: 'bank', project: ZOO, scenario: 'bank', source: 'bank/bank.mjs' },
  { name: 'paxos', project: ZOO, scenario: 'paxos', source: 'paxos/paxos.mjs' },
  { name: 'vr', project: ZOO, scenario: 'vr', source: 'vr/vr.mjs' },
  { name: 'raft', project: 'examples/async-raft', scenario: 'udp', source: 'src/raft.mjs' },
  { name: 'abd', project: ZOO, scenario: 'abd', source: 'abd/abd.mjs' },
  { name: 'go-raft', project: `${ZOO}/go-raft`, scenario: 'clients', source: 'raft.go' },
  { name: 'go-raft-kit', project: `${ZOO}/go-raft`, scenario: 'kit', source: 'raft.go' },
];

export const SETS = ['tuning', 'held-out'] as const;

/** A protocol with a bug, or the correct one if it has no edits. */
export interface Variant {
  readonly protocol: Protocol;
  readonly edits?: readonly (readonly [right: string, wrong: string])[];
}

export interface ProtocolBug extends Required<Variant> {
  /** Starts with the protocol's name, as in `isr/shrinks-early`. */
  readonly name: string;
  /** Nothing in barksim may be tuned on a held-out bug. */
  readonly set: (typeof SETS)[number];
  readonly mistake: string;
  readonly isMissingCode: boolean;
  /** For Node.js processes: a further edit, which calls `wrongIf(condition)` where the planted code decides. */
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

/** Returns the edited source. Throws unless each edit applies exactly once. */
export function sourceOf({ protocol: { project, source }, edits = [] }: Variant): string {
  let text = fs.readFileSync(path.join(THIS_CHECKOUT, project, source), 'utf8');
  for (const [right, wrong] of edits) {
    const parts = text.split(right);
    if (parts.length !== 2)
      throw new Error(`${source} has ${JSON.stringify(right)} ${parts.length - 1} times: expected once. Fix bugs.json`);
    text = parts.join(wrong);
  }
  return text;
}

/** Writes a project with the variant into a new or empty directory. It uses the barksim of `checkout`. */
export function plant(variant: Variant, directory: string, checkout = THIS_CHECKOUT): void {
  const { project, source } = variant.protocol;
  copyProject(path.join(THIS_CHECKOUT, project), directory, checkout);
  fs.writeFileSync(path.join(directory, source), sourceOf(variant));
  if (!source.endsWith('.go')) return;
  // Under root, servers run as the user nobody.
  fs.chmodSync(directory, 0o755);
  // Without its path, the binary is the same in each copy, and so are its runs.
  const args = ['build', '-trimpath', '-buildvcs=false'];
  execFileSync(GO, args, { cwd: directory });
}
