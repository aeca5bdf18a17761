/** Extends the node contract for programs that host other code, such as Node.js processes. */
import type { Call, Interference } from '../values/calls.ts';
import type { ExternalFiles, ExternalDiskFaults } from '../disk/external-files.ts';
import type { PageCache } from '../disk/page-cache.ts';
import type { AddedCounts } from '../values/extension-types.ts';
import type { AnyFault } from '../values/fault-data.ts';
import type { NodeId, TimerId } from '../values/ids.ts';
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
  /** Returns whether the caller may skip this optional work, such as capturing a stack trace, to save time. */
  maySkip(shortcut: Shortcut): boolean;
  /** Call this before using the result of optional work. If it was skipped, the run is repeated without skipping it. */
  need(shortcut: Shortcut): void;
}

/** A node's operating system. Its memory and timers ignore pauses and outlive the program, but not a power loss. */
export interface Kernel {
  /** Data that the node's runtime keeps across restarts of its program. Initially undefined. */
  memory: unknown;
  /** Calls back after `delay` on the node's clock. The callback may send messages, but must not run the program. */
  after(delay: Micros, callBack: () => void): TimerId;
  cancelTimer(id: TimerId): void;
}

/**
 * The simulator's full `host.probe` object. Code that hosts the user's program, such as the Node.js runtime, uses the
 * extra methods to report what that program does.
 */
export interface RuntimeProbe extends Probe {
  readonly shortcuts: Shortcuts;
  readonly kernel: Kernel;
  /**
   * Like `Probe.always`. `about` lists the requests, sessions and so on that the `seen` message mentions, so that
   * reports needn't parse the message.
   */
  always(condition: boolean, name: string, expected: string, seen: string, about?: readonly TraceFact[]): void;
  /** Declares that the program contains this check. A campaign can't pass unless the check runs. */
  declareCheck(name: string): void;
  /** Adds a structured note to the trace, with `inWords` supplying its text. The callbacks only run when tracing. */
  noteFact<Fact extends TraceFact>(fact: () => Fact, inWords: (fact: Fact) => string, isDetail?: boolean): void;
  /** Reports a built-in rule's finding about this node. The run continues unless the finding sets `endsRun`. */
  report(finding: RuleFinding): void;
  /** Marks the run as inconclusive, because `property` could not be checked. */
  giveUp(property: string, reason: string): void;
  /** Adds to the statistics on what the run tested (`Tested`), for counters defined by a package such as `services`. */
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
  /** Records that the process did something observable, such as sending data. Used to detect idle processes. */
  countAction(): void;
  /**
   * Adds slow work, such as loading a module, to the estimate of how long the run takes to simulate. `events` is the
   * number of events that would take about as long.
   */
  countWork(events: number): void;
  /** Keeps the node busy for `delay` on its own clock. Its other events wait, as they do during a pause. */
  stall(delay: Micros): void;
  /** Makes the node's disk sync one file at a time. Call this before the first write. */
  usePageCache(): PageCache;
  /** Whether the scenario declares that its file systems keep writes in order. */
  hasOrderedWrites(): boolean;
  /** Whether this run's TCP segments between nodes are as large as those on loopback. */
  hasSegmentOffload(): boolean;
  /** Whether the disk has no writes left to sync, even if the program hasn't yet been told that its sync finished. */
  isDiskClean(): boolean;
  /** Whether a fault has made one of the node's file operations fail since it last booted. */
  hasHadDiskError(): boolean;
  /** Whether everything that the node can read would survive a power loss. False after any disk error, to be safe. */
  isDiskDurable(): boolean;
  /** Completes the node's blocking syncs now. Call this when the program does something that can't wait for them. */
  finishBlockingSyncs(): void;
  /** Sends the messages whose sync has finished, and drops such notifications. Call this when the program exits. */
  sendSyncedMessages(): void;
  /** Returns how often deploys have changed a node's IP address, and whether DNS lists the node for its group. */
  lookUp(node: NodeId): { readonly addressChanges: number; readonly isInRotation: boolean };
  /** Returns the state of a node, or undefined if it is down. Only for reports and snapshots. */
  stateOf(node: NodeId): unknown;
  /** Like `stateOf`, but returns the last known state if the node is down. */
  lastStateOf(node: NodeId): unknown;
  isPaused(node: NodeId): boolean;
  /** See `WorldView.isLost`. */
  isLost(node: NodeId): boolean;
  /** Returns true until a fault starts or a program fails. Always false if `plan.interventions` isn't empty. */
  isUndisturbed(): boolean;
  /** Whether the only fault so far is one at a node's first boot, so that the cluster is still starting up. */
  hasOnlyBootFault(): boolean;
  /**
   * Marks the program's next exit as normal, as when a server quits because its peers aren't up yet. `isUndisturbed`
   * then stays true.
   */
  expectExit(): void;
  /** Returns a counter that increases whenever a fault starts or ends on any node. */
  countFaultChanges(): number;
  /** Returns how this node currently treats inbound connections. */
  newConnections(): NewConnections;
  /** Returns the node's active faults that the program must simulate itself. Extensions define these faults. */
  programFaults(): readonly AnyFault[];
  /**
   * Returns the recording of the replies from this node's real server, such as PostgreSQL. The first call builds it
   * with `create`, where `saved` is the failure file's recording, if any, and `run` identifies the current run.
   */
  openServerRecording<T extends ServerRecording>(create: (saved: string | undefined, run: object) => T): T;
  /**
   * Subjects real files, such as a database server's data, to this node's simulated disk faults. Replaces any files
   * that were attached before.
   */
  attachFiles(files: ExternalFiles): ExternalDiskFaults;
  /** Masks any secrets among these environment variables in all reports. Returns the masking function. */
  maskSecrets(variables: Readonly<Record<string, string | undefined>>): <T>(value: T) => T;
  /** Redacts this value from all further output, for example because it came from a password column. */
  noteSecret(value: string): void;
  /** Scans text that the node sends or prints for credentials, and masks them in all reports. */
  searchForSecrets(text: string): void;
}
