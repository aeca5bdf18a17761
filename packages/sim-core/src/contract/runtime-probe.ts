/** The additions to the node contract for programs that run other code. */
import type { Call, Interference } from '../values/calls.ts';
import type { ExternalFiles, ExternalSyncs } from '../disk/external-files.ts';
import type { AddedCounts } from '../values/extension-types.ts';
import type { AnyFault } from '../values/fault-data.ts';
import type { NodeId } from '../values/ids.ts';
import type { Probe } from './node-contract.ts';
import type { RuleFinding } from '../properties/findings.ts';
import type { ServerRecording } from './server-recordings.ts';
import type { Micros } from '../values/time.ts';
import type { ActivityTrace } from '../trace/call-records.ts';
import type { TraceFact } from '../trace/facts.ts';

/** The fate of connections to a port that is open. `closed` ones are accepted, but never reach the program. */
export type NewConnections = 'accepted' | 'refused' | 'closed';

/**
 * Work that a run may skip:
 *
 * - `copy-on-receipt`: a second copy of each message, so that checks see it unchanged after its handler
 * - `file-stack`, `socket-stack`, `interval-stack`: a stack trace for each one, so that a rule can name its line
 */
export type Shortcut = 'copy-on-receipt' | 'file-stack' | 'socket-stack' | 'interval-stack';

export interface Shortcuts {
  /** Returns whether the caller may skip this work. */
  maySkip(shortcut: Shortcut): boolean;
  /** Call this before reading the work's result. If it was skipped, the run is repeated. */
  need(shortcut: Shortcut): void;
}

/** The probe that the simulator gives to programs. Those that run other code also count what it does. */
export interface RuntimeProbe extends Probe {
  readonly shortcuts: Shortcuts;
  /** `about` has the things that `seen` names. Stories read these, and not the words. */
  always(condition: boolean, name: string, expected: string, seen: string, about?: readonly TraceFact[]): void;
  /** Says that the program contains this check. A campaign in which it never runs is not a pass. */
  declareCheck(name: string): void;
  /** Adds a note with a fact to the trace. `inWords` writes its text. Both are called only if there is a trace. */
  tell<Fact extends TraceFact>(fact: () => Fact, inWords: (fact: Fact) => string, isDetail?: boolean): void;
  /** Reports a finding of a built-in rule about this node. The run goes on. */
  report(finding: RuleFinding): void;
  /** Makes the run inconclusive. */
  giveUp(property: string, reason: string): void;
  /** Adds to the counts of the scenario's extension, which are a part of `Tested`. */
  count(counts: AddedCounts): void;
  /** Counts a request to a node, or to a host that does not exist. Call the result with its outcome. */
  countRequest(target: NodeId | string): (outcome: string) => void;
  /** Reports a call that the program is about to make. Returns what a fault does to it, if anything. */
  beginCall(call: Call): Interference | undefined;
  /**
   * Only set while barksim learns the timeouts of the program. Reports a timer, and the place in the code that sets it. Call
   * the result if the timer turns out to be a timeout.
   */
  watchTimer?(site: string, delay: Micros): () => void;
  /** Returns where the program records its calls and its output, or undefined if nobody reads them. */
  activityTrace(): ActivityTrace | undefined;
  /** Counts that the process has done something that others can see. */
  countAction(): void;
  /** Counts slow work, such as loading a module, as the number of events that would take as long. */
  countWork(events: number): void;
  /** Says that the current event keeps the node busy for this long on its clock. Its other events wait, as in a pause. */
  stall(delay: Micros): void;
  /** Whether all of the node's writes are durable. Its program may not have been told yet. */
  isDiskClean(): boolean;
  /** Returns what the name service knows about a node. Deploys change it. */
  lookUp(node: NodeId): { readonly addressChanges: number; readonly isInRotation: boolean };
  /** Returns the state of a node, or undefined if it is down. Only for reports and snapshots. */
  stateOf(node: NodeId): unknown;
  /** The same, but a node that is down has the state of its last life. */
  lastStateOf(node: NodeId): unknown;
  /** Returns true until a fault starts, or a program fails. */
  isUndisturbed(): boolean;
  /** Declares that the program's next exit is part of a normal start, so the run stays undisturbed. */
  expectExit(): void;
  /** Returns a number that grows whenever a fault starts or ends, on any node. */
  countFaultChanges(): number;
  /** Returns what happens now when other nodes connect to this one. */
  newConnections(): NewConnections;
  /** Returns the active faults on this node that its program carries out itself. An extension adds such kinds. */
  programFaults(): readonly AnyFault[];
  /**
   * Returns the server recording of this node. `create` runs in its first life. It gets the recording of the plan, if
   * there is one, and an object that is the same for all server recordings of the run.
   */
  openServerRecording<T extends ServerRecording>(create: (saved: string | undefined, run: object) => T): T;
  /** Puts files outside of the simulation on the disk of this node, in place of those of an earlier call. */
  attachFiles(files: ExternalFiles): ExternalSyncs;
  /** Masks the secret values of these environment variables in all reports. Returns the function that masks data. */
  maskSecrets(variables: Readonly<Record<string, string | undefined>>): <T>(value: T) => T;
  /** Masks the value of a secret column in all reports, from now on. */
  noteSecret(value: string): void;
  /** Finds credentials by their place in what the node sends or prints, and masks them in all reports. */
  searchForSecrets(text: string): void;
}
