/** Extends the node contract for programs that host other code, such as Node.js processes. */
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

/** How an open port treats new connections. With `closed`, they are accepted but never reach the program. */
export type NewConnections = 'accepted' | 'refused' | 'closed';

/**
 * Work that a run may skip:
 *
 * - `copy-on-receipt`: a second copy of each message, so that checks see it as it was before its handler ran
 * - `file-stack`, `socket-stack`, `interval-stack`: a stack trace per resource, so that a rule can report its line
 */
export type Shortcut = 'copy-on-receipt' | 'file-stack' | 'socket-stack' | 'interval-stack';

export interface Shortcuts {
  /** Returns whether the caller may skip this work. */
  maySkip(shortcut: Shortcut): boolean;
  /** Call this before reading the result of skippable work. If the work was skipped, the run is repeated. */
  need(shortcut: Shortcut): void;
}

/** The probe that the simulator passes to programs. Runtimes use its extra methods to report on hosted code. */
export interface RuntimeProbe extends Probe {
  readonly shortcuts: Shortcuts;
  /** Like `Probe.always`. `about` identifies the things that `seen` mentions, so that reports needn't parse it. */
  always(condition: boolean, name: string, expected: string, seen: string, about?: readonly TraceFact[]): void;
  /** Declares that the program contains this check. A campaign can't pass unless the check runs. */
  declareCheck(name: string): void;
  /** Adds a structured note to the trace, with `inWords` supplying its text. The callbacks only run when tracing. */
  noteFact<Fact extends TraceFact>(fact: () => Fact, inWords: (fact: Fact) => string, isDetail?: boolean): void;
  /** Reports a built-in rule's finding about this node. The run continues unless the finding sets `endsRun`. */
  report(finding: RuleFinding): void;
  /** Marks the run as inconclusive, because `property` could not be checked. */
  giveUp(property: string, reason: string): void;
  /** Adds to the counters that the scenario's extension reports in `Tested`. */
  count(counts: AddedCounts): void;
  /** Counts a request to a node or a nonexistent host. Call the returned function with the request's outcome. */
  countRequest(target: NodeId | string): (outcome: string) => void;
  /** Reports a request, query or file operation that is about to start. Returns the fault to inject, if any. */
  beginCall(call: Call): Interference | undefined;
  /**
   * Reports a timer and the code location that set it. Call the returned function if the timer turns out to be a
   * timeout for some operation. Only defined in the fault-free run that profiles the program.
   */
  watchTimer?(site: string, delay: Micros): () => void;
  /** Returns the trace for the program's calls and output, or undefined if they are not being recorded. */
  activityTrace(): ActivityTrace | undefined;
  /** Counts one externally visible action by the process. */
  countAction(): void;
  /** Adds slow work, such as loading a module, to the run's cost. `events` is the equivalent number of events. */
  countWork(events: number): void;
  /** Keeps the node busy for `delay` on its own clock. Its other events wait, as they do during a pause. */
  stall(delay: Micros): void;
  /** Whether all of the node's writes are durable, even if the program has not been notified yet. */
  isDiskClean(): boolean;
  /** Returns a node's name service entry, which changes during deploys. */
  lookUp(node: NodeId): { readonly addressChanges: number; readonly isInRotation: boolean };
  /** Returns the state of a node, or undefined if it is down. Only for reports and snapshots. */
  stateOf(node: NodeId): unknown;
  /** Like `stateOf`, but returns the last known state if the node is down. */
  lastStateOf(node: NodeId): unknown;
  /** Returns true until a fault starts or a program fails. Always false if `plan.interventions` isn't empty. */
  isUndisturbed(): boolean;
  /** Declares that the program's next exit is part of a normal start, so `isUndisturbed` stays true. */
  expectExit(): void;
  /** Returns a counter that increases whenever a fault starts or ends on any node. */
  countFaultChanges(): number;
  /** Returns how this node currently treats inbound connections. */
  newConnections(): NewConnections;
  /** Returns the node's active faults that the program must simulate itself. Extensions define these faults. */
  programFaults(): readonly AnyFault[];
  /**
   * Returns the recording of the replies sent by this node's real server, such as PostgreSQL. On first use, calls
   * `create` with the recording from the failure file, if any, and an object that identifies the run.
   */
  openServerRecording<T extends ServerRecording>(create: (saved: string | undefined, run: object) => T): T;
  /** Attaches files outside the simulation to this node's disk, replacing any that were attached before. */
  attachFiles(files: ExternalFiles): ExternalSyncs;
  /** Masks any secrets among these environment variables in all reports. Returns the masking function. */
  maskSecrets(variables: Readonly<Record<string, string | undefined>>): <T>(value: T) => T;
  /** Redacts this value from all further output, for example because it came from a password column. */
  noteSecret(value: string): void;
  /** Scans text that the node sends or prints for credentials, and masks them in all reports. */
  searchForSecrets(text: string): void;
}
