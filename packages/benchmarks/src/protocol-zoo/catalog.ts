/** The protocols of the protocol zoo, their bugs, and copies with a bug planted. */
import fs from 'node:fs';
import path from 'node:path';
import { copyProject, THIS_CHECKOUT } from '../project-copy.ts';

const ZOO = 'packages/benchmarks/protocol-zoo';

export interface Protocol {
  readonly name: string;
  /** Relative to the root of the repository. */
  readonly project: string;
  /** The scenario's name on the command line. */
  readonly scenario: string;
  /** The file that bugs edit, relative to the project. */
  readonly source: string;
}

export const PROTOCOLS: readonly Protocol[] = [
  { name: 'isr', project: ZOO, scenario: 'isr', source: 'isr/isr.ts' },
  { name: 'bank', project: ZOO, scenario: 'bank', source: 'bank/bank.mjs' },
  { name: 'paxos', project: ZOO, scenario: 'paxos', source: 'paxos/paxos.mjs' },
  { name: 'vr', project: ZOO, scenario: 'vr', source: 'vr/vr.mjs' },
  { name: 'raft', project: 'examples/async-raft', scenario: 'udp', source: 'src/raft.mjs' },
  { name: 'abd', project: ZOO, scenario: 'abd', source: 'abd/abd.mjs' },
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
}

export function readBugs(): ProtocolBug[] {
  const file = path.join(THIS_CHECKOUT, ZOO, 'bugs.json');
  const listed: Omit<ProtocolBug, 'protocol'>[] = JSON.parse(fs.readFileSync(file, 'utf8'));
  return listed.map((bug) => ({ ...bug, protocol: PROTOCOLS.find(({ name }) => bug.name.startsWith(`${name}/`))! }));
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
}
