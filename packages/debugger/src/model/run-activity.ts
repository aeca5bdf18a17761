/** What a run's services did at the application level: calls, output and files. All of it is plain JSON. */
import type { CallPlaces, EntryChange, Holding, Micros, OwnExit, SourcePlace } from '@barksim/sim-core';
import type { CallContent, CallEnd, CallStart } from '@barksim/wire';

export interface RunActivity {
  /** All calls, ordered by start time. */
  readonly calls: readonly RunCall[];
  /** The connections that processes initiated, ordered by start time. */
  readonly connections?: readonly RunConnection[];
  readonly output: readonly OutputLine[];
  readonly crashes: readonly RunCrash[];
  /** Process exits that weren't caused by a fault killing or stopping the process. */
  readonly exits: readonly RunExit[];
  /** Each running node's open resources at the violation, keyed by node name. Missing if there is no violation. */
  readonly holdings?: Readonly<Record<string, readonly Holding[]>>;
}

/** An event and its virtual time. */
export interface EventMoment {
  readonly eventIndex: number;
  readonly atMicros: Micros;
  /** Orders moments within an event. It counts the trace lines so far, with activity lines adding only a fraction. */
  readonly position?: number;
}

export interface RunCall extends CallStart, CallPlaces {
  /** The caller. */
  readonly node: string;
  readonly start: EventMoment;
  /** When the target received the request. Missing if it never did. */
  readonly arrival?: EventMoment;
  /** When and how the call ended. Missing if it was still pending when the run ended or the caller exited. */
  readonly end?: EventMoment & Omit<CallEnd, 'id'>;
  /** What has arrived so far of an unfinished reply, such as an event stream. */
  readonly partialReply?: CallContent;
  /** The id of the request that the caller was handling, if that is known. */
  readonly parent?: string;
  /** The number of the statement's explicit transaction. For a real server, the story uses the same number. */
  readonly transaction?: number;
  /** A description of the fault that hit this call, if any. */
  readonly fault?: string;
}

export interface RunConnection {
  readonly id: number;
  readonly node: string;
  readonly target: string;
  readonly start: EventMoment;
  /** When the target accepted the connection. Missing if it never did. */
  readonly opened?: EventMoment;
  /** When and why the connection ended. See `ConnectionStep`. */
  readonly end?: EventMoment & { readonly cause?: string };
  /** When the network stopped delivering the connection's segments. See `ConnectionStep`. */
  readonly dropped?: EventMoment & { readonly isBusy: boolean };
  /** When the process on each side exited. Only tracked for connections with `calls`. */
  readonly processEnds?: { readonly client?: EventMoment; readonly server?: EventMoment };
  /** The ids of the connection's calls, in order. Omits HTTP/1 requests, which aren't tied to one connection. */
  readonly calls: readonly string[];
  /** The id of the last HTTP/1 request on the connection. */
  readonly lastRequest?: string;
}

/** The text that a process printed in a single write. */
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
  /** The kind of crash. A power loss also discards unsynced writes. */
  readonly loss: 'process' | 'power';
  readonly files: readonly CrashedFile[];
}

/** A file's contents before and after a crash. Null means that the file doesn't exist. */
export interface CrashedFile {
  readonly path: string;
  readonly before: string | null;
  readonly after: string | null;
  /** The directory change that the crash undid, if the file's data was itself durable. */
  readonly lostEntry?: EntryChange;
}
