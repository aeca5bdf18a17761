/** What the services of a run do, in their own terms: calls, output and files. Plain JSON. */
import type { CallPlaces, EntryChange, Holding, Micros, OwnExit, SourcePlace } from '@barksim/sim-core';
import type { CallContent, CallEnd, CallStart } from '@barksim/wire';

export interface RunActivity {
  /** In the order of their start. */
  readonly calls: readonly RunCall[];
  /** The connections that processes have begun, in the order of their start. */
  readonly connections?: readonly RunConnection[];
  readonly output: readonly OutputLine[];
  readonly crashes: readonly RunCrash[];
  /** The ends of processes that no fault has killed or asked to stop. */
  readonly exits: readonly RunExit[];
  /** The open resources of each running node at the violation, by its name. Missing without a violation. */
  readonly holdings?: Readonly<Record<string, readonly Holding[]>>;
}

/** An event, and its virtual time. */
export interface EventMoment {
  readonly eventIndex: number;
  readonly atMicros: Micros;
  /** Orders the moments of an event: the number of its ordinary trace lines so far, plus a fraction. */
  readonly position?: number;
}

export interface RunCall extends CallStart, CallPlaces {
  /** The caller. */
  readonly node: string;
  readonly start: EventMoment;
  /** When the target has got the request. Missing if it never has. */
  readonly arrival?: EventMoment;
  /** Missing if the call still waits at the end of the run, or if its caller has ended. */
  readonly end?: EventMoment & Omit<CallEnd, 'id'>;
  /** The start of a reply that has not ended, such as a stream of events. */
  readonly partialReply?: CallContent;
  /** The id of the request that the caller was handling, if that is known. */
  readonly parent?: string;
  /** The number of the explicit transaction that a statement belongs to. For a real server, stories have the same one. */
  readonly transaction?: number;
  /** The effect of a fault on the call, in words. */
  readonly fault?: string;
}

export interface RunConnection {
  readonly id: number;
  readonly node: string;
  readonly target: string;
  readonly start: EventMoment;
  /** Missing if the target has never accepted it. */
  readonly opened?: EventMoment;
  /** As in `ConnectionStep`. */
  readonly end?: EventMoment & { readonly cause?: string };
  /** When the network has stopped passing its segments. As in `ConnectionStep`. */
  readonly dropped?: EventMoment & { readonly isBusy: boolean };
  /** When the process at each side has ended. Only known for a connection with `calls`. */
  readonly processEnds?: { readonly client?: EventMoment; readonly server?: EventMoment };
  /** The ids of its calls, in order. Leaves out the requests of HTTP/1, which do not depend on one connection. */
  readonly calls: readonly string[];
  /** The id of its last request of HTTP/1. */
  readonly lastRequest?: string;
}

/** The text that a process has printed with one call. */
export interface OutputLine extends EventMoment {
  readonly node: string;
  readonly text: string;
  readonly place?: SourcePlace;
}

export interface RunExit extends EventMoment, OwnExit {
  readonly node: string;
}

export interface RunCrash extends EventMoment {
  readonly node: string;
  /** A power loss also loses the writes that were not synced. */
  readonly loss: 'process' | 'power';
  readonly files: readonly CrashedFile[];
}

/** The content of a file as text, or null if the file does not exist. */
export interface CrashedFile {
  readonly path: string;
  readonly before: string | null;
  readonly after: string | null;
  /** Set if the data was durable, and the crash has only undone this change of the directory. */
  readonly lostEntry?: EntryChange;
}
