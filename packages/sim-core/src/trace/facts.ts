/**
 * A fact is the machine-readable form of a trace line or violation, so that code never has to parse prose.
 *
 * Facts are plain JSON. The engine passes along facts of any type, such as those from a database server, but only
 * understands the ones defined here.
 */
import type { Survivors } from '../values/survivors.ts';
import type { Call, CallAction } from '../values/calls.ts';
import type { Micros } from '../values/time.ts';
import type { SourcePlace } from './call-records.ts';

export interface TraceFact {
  readonly type: string;
}

/** Structured trace data for a `call-fault` that hit one of a node's calls. */
export interface CallFaultFact extends Pick<Call, 'kind' | 'medium' | 'receiver' | 'isAtomic'> {
  readonly type: 'call-fault';
  readonly action: CallAction;
  readonly durationMicros: Micros;
  /** The status code, for the `answer` action. */
  readonly code?: number;
  /** The node that loses power, for the `crash-callee` action. */
  readonly callee?: string;
  /** Which unsynced writes survive, for the actions that cut a node's power. */
  readonly survives?: Survivors;
  /** For the `hold` action, the kind of call that must start before the delayed call can continue. */
  readonly awaits: string;
}

/** Structured trace data for output or an error that came from a specific line of user code. */
export interface PlacedNote {
  readonly type: 'placed-note';
  /** The note's text, without the source location. */
  readonly text: string;
  readonly place?: SourcePlace | undefined;
  /** Describes the error or failed check, if any. The `seen` text of a resulting violation starts with this string. */
  readonly problem?: string;
}

/** The line of user code that threw, or whose assertion failed. Appears in a violation's `about` list. */
export interface ThrownFact {
  readonly type: 'thrown';
  readonly place: SourcePlace;
}

/** Structured trace data for a program that exited on its own or failed to catch a disk error. */
export type ProgramEndFact =
  | { readonly type: 'exit'; readonly code: number }
  | { readonly type: 'disk-error'; readonly message: string };

/** An unsynced change to a file that isn't on a simulated disk, such as a real server's data file. */
export type UnsyncedChange =
  /** In a list of lost writes, `isTorn` is set if other sectors of the same write have survived. */
  | {
      readonly type: 'write';
      readonly name: string;
      readonly offset: number;
      readonly bytes: number;
      readonly isTorn?: boolean;
    }
  /** A file was truncated or extended to a length of `bytes`. */
  | { readonly type: 'resize'; readonly name: string; readonly bytes: number }
  /** A rename. `from` is null for a creation, and `to` for a deletion. */
  | { readonly type: 'entry'; readonly from: string | null; readonly to: string | null };

export type LostWrite =
  | UnsyncedChange
  /** The records from `first` to `last` were lost or reverted to their earlier contents. */
  | { readonly type: 'records'; readonly name: string; readonly first: number; readonly last: number }
  /** The records from `first` to `last` had been removed, but have reappeared. */
  | { readonly type: 'removal'; readonly name: string; readonly first: number; readonly last: number }
  /** A `disk.cell()` value reverted from `before` to `after`. Either is absent if there was no value. */
  | { readonly type: 'cell'; readonly name: string; readonly before?: unknown; readonly after?: unknown }
  /** A file's contents reverted. `before` and `after` are its lengths, or null if it didn't exist. */
  | { readonly type: 'file'; readonly name: string; readonly before: number | null; readonly after: number | null };

/** Structured trace data that lists the writes undone by a power loss. */
export interface LostWritesFact {
  readonly type: 'lost-writes';
  readonly writes: readonly LostWrite[];
  /** A Linux program's last file operations, oldest first. They are also listed if a fault interrupted them. */
  readonly lastCalls?: readonly PastFileCall[];
}

/** A file operation that a Linux program has started. */
export interface PastFileCall {
  readonly syscall: string;
  readonly path: string;
  /** The new name, for `rename` and `link`. */
  readonly dest?: string;
  /** The number of bytes to write. */
  readonly bytes?: number;
  /** Where the write starts. Absent if it stands for several writes that aren't adjacent. */
  readonly offset?: number;
  /** The new length, for `truncate`. */
  readonly length?: number;
  /** How many successive writes this one stands for, if several. */
  readonly count?: number;
  /** Set if a fault made it fail, cut it short, or stopped the program before it returned. */
  readonly error?: 'EIO' | 'ENOSPC' | 'short' | 'unfinished';
}

/** Structured trace data for one file operation of a Linux program. */
export interface FileCallFact {
  readonly type: 'file-call';
  readonly call: PastFileCall;
  /** How long the call takes. Only a sync takes any time. */
  readonly durationMicros: Micros;
}

/** A cell, a log record or a place in a file. */
export interface DamagedData {
  readonly name: string;
  /** The record's index, for a log. */
  readonly index?: number;
  /** The first damaged byte, for a file. */
  readonly offset?: number;
}

/** Structured trace data for what a `bit-rot` fault has damaged. */
export interface DamageFact extends DamagedData {
  readonly type: 'damage';
}

/** Identifies the replicated log entry that a violation is about. */
export interface EntryFact {
  readonly type: 'entry';
  readonly index: number;
  /** The node whose log holds the entry. Absent if the violation concerns this index in every log. */
  readonly node?: string;
}

/** Identifies a history operation that is involved in a violation. */
export interface OperationFact {
  readonly type: 'operation';
  readonly id: number | string;
}

export type EngineFact =
  | CallFaultFact
  | DamageFact
  | FileCallFact
  | LostWritesFact
  | OperationFact
  | PlacedNote
  | ProgramEndFact;

/** Appends the source location to a string if it is known, as in `saved (src/shop.ts:12)`. */
export function textAt(text: string, place: SourcePlace | undefined): string {
  return place === undefined ? text : `${text} (${place.file}:${place.line})`;
}

/** Returns the `about` list for a violation that user code raised at `place`, or undefined if the place is unknown. */
export function aboutThrow(place: SourcePlace | undefined): ThrownFact[] | undefined {
  return place && [{ type: 'thrown', place }];
}
