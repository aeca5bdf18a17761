/**
 * Facts say as data what a trace line or a violation says in words. Code reads the fact, and only people read the words.
 *
 * A fact is plain JSON. The engine carries facts of any type, such as those of a database server, and knows only these.
 */
import type { Call, CallAction } from '../values/calls.ts';
import type { Micros } from '../values/time.ts';
import type { SourcePlace } from './call-records.ts';

export interface TraceFact {
  readonly type: string;
}

/** The fact of a `note`: a `call-fault` affects a call of the node. */
export interface CallFaultFact extends Pick<Call, 'kind' | 'medium' | 'receiver'> {
  readonly type: 'call-fault';
  readonly action: CallAction;
  readonly durationMicros: Micros;
  /** For `answer`. */
  readonly code?: number;
  /** For `crash-callee`: the node that loses power. */
  readonly callee?: string;
  /** The kind of call that ends a hold. */
  readonly awaits: string;
}

/** The fact of a `note` that is about a line of the user's code: output, or an error. */
export interface PlacedNote {
  readonly type: 'placed-note';
  /** Without the place. */
  readonly text: string;
  readonly place?: SourcePlace | undefined;
  /** Set for an error or a failed check. If that becomes a violation, its `seen` starts with this. */
  readonly problem?: string;
}

/** The fact of an `exit`: the program has ended by itself, or has not caught an error of its disk. */
export type ProgramEndFact =
  | { readonly type: 'exit'; readonly code: number }
  | { readonly type: 'disk-error'; readonly message: string };

/** A change of a file outside of the simulation, such as one of a real server. */
export type UnsyncedChange =
  /** `isTorn`: a power loss has kept some of its sectors. */
  | { readonly type: 'write'; readonly name: string; readonly bytes: number; readonly isTorn?: boolean }
  /** `bytes` is the new length. */
  | { readonly type: 'resize'; readonly name: string; readonly bytes: number }
  /** A rename. `from` is null for a creation, and `to` for a deletion. */
  | { readonly type: 'entry'; readonly from: string | null; readonly to: string | null };

export type LostWrite =
  | UnsyncedChange
  /** The records from `first` to `last` are gone, or have their earlier content. */
  | { readonly type: 'records'; readonly name: string; readonly first: number; readonly last: number }
  /** The records from `first` to `last` were removed, and are back. */
  | { readonly type: 'removal'; readonly name: string; readonly first: number; readonly last: number }
  /** A missing value stands for a cell that does not exist. */
  | { readonly type: 'cell'; readonly name: string; readonly before?: unknown; readonly after?: unknown }
  /** A length is null if the file does not exist. */
  | { readonly type: 'file'; readonly name: string; readonly before: number | null; readonly after: number | null };

/** The fact of `lost-writes`: a power loss has undone writes of a state machine or a real server. */
export interface LostWritesFact {
  readonly type: 'lost-writes';
  readonly writes: readonly LostWrite[];
}

/** A fact of a violation: it is about an entry of a replicated log. */
export interface EntryFact {
  readonly type: 'entry';
  readonly index: number;
  /** Missing if it is about this index in all logs. */
  readonly node?: string;
}

/** A fact of a violation: this operation of the history is part of the conflict. */
export interface OperationFact {
  readonly type: 'operation';
  readonly id: number | string;
}

export type EngineFact = CallFaultFact | LostWritesFact | OperationFact | PlacedNote | ProgramEndFact;

/** Returns such as `saved (src/shop.ts:12)`, or only the text if no place is known. */
export function textAt(text: string, place: SourcePlace | undefined): string {
  return place === undefined ? text : `${text} (${place.file}:${place.line})`;
}
