/**
 * A call is any interaction that a node starts with the outside world: a file operation, a process's request, or a
 * state machine's message. A `call-fault` targets one kind of call.
 */
import type { NodeId } from './ids.ts';
import type { Micros } from './time.ts';

export const CALL_ACTIONS = [
  'fail',
  'abort',
  'lose-reply',
  'cut-reply',
  'cut-write',
  'answer',
  'delay',
  'delay-reply',
  'hold',
  'pause',
  'kill',
  'crash',
  'crash-callee',
] as const;

/**
 * The effect of a `call-fault`. `pause`, `kill` and `crash` hit the caller right after the call. `crash-callee` hits
 * the receiving node right after it replies.
 */
export type CallAction = (typeof CALL_ACTIONS)[number];

/**
 * How a call travels. Calls on a connection are `proxied` if their protocol lets a fault fake an error response, as a
 * proxy does when its backend is down, and `stream` otherwise.
 */
export type CallMedium = 'proxied' | 'stream' | 'file' | 'message';

export interface Call {
  /** A label shared by calls that differ only in their data, such as `POST shop/orders/*` or `append-entries`. */
  readonly kind: string;
  readonly medium: CallMedium;
  /** The receiving node's name, if `kind` only identifies its group. */
  readonly receiver?: string | undefined;
  /** The receiving node's id. Only set for calls made over a connection. */
  readonly callee?: NodeId;
  /** Set for a state machine's disk call. It can't be cut short, so it either happens completely or changes nothing. */
  readonly isAtomic?: true;
  /** Whether the call is a message on a FIFO link, which later messages must not overtake. */
  readonly isOrdered?: boolean;
  /** Whether the call commits a transaction. Generated faults target commits first. */
  readonly isCommit?: boolean;
  /** The approximate size of a streamed request. The callee may start processing it before all of it has arrived. */
  readonly uploadBytes?: number;
  /** Whether the call is known to be read-only, which makes it a low-priority fault target. Slow to compute. */
  readonly isRead?: () => boolean;
}

/** The methods that change a state machine's file, cell or log. */
export const DISK_METHODS = ['write', 'truncate', 'remove', 'append', 'rewrite', 'truncateFrom', 'compactTo'] as const;
export type DiskMethod = (typeof DISK_METHODS)[number];

/** Describes a state machine's write. Files, cells or logs whose names only differ in their numbers share a kind. */
export function diskCallOf(method: DiskMethod, name: string): Call {
  return { kind: `${method} ${name.replace(/\d+/g, '*')}`, medium: 'file', isAtomic: true };
}

/**
 * A state machine's sync. It only counts as a call if the program has an `onSyncFailed` handler. Any other program
 * stops when a sync fails, which is no different from a power loss.
 */
export const SYNC_CALL: Call = { kind: 'sync disk', medium: 'file', isAtomic: true };

/** Whether a state machine's kind of call is a write or a sync, and not a message. */
export function isDiskCall(kind: string): boolean {
  return kind === SYNC_CALL.kind || DISK_METHODS.some((method) => kind.startsWith(`${method} `));
}

/** A call that was hit by a `call-fault`. */
export interface AffectedCall {
  /** The position of the fault in the plan. */
  readonly position: number;
  /** The node that made the call. */
  readonly node: NodeId;
  readonly atMicros: Micros;
  /** The time of the previous call that matched the fault, if there is one. */
  readonly previousMicros: Micros | undefined;
}

const ON_CONNECTIONS = CALL_ACTIONS.filter((action) => action !== 'cut-write');

/** The fault actions that can apply to each type of call. */
const ACTIONS_BY_MEDIUM: Readonly<Record<CallMedium, readonly CallAction[]>> = {
  proxied: ON_CONNECTIONS,
  stream: ON_CONNECTIONS.filter((action) => action !== 'answer'),
  file: ['fail', 'cut-write', 'kill', 'crash'],
  message: ['fail', 'delay', 'hold', 'pause', 'kill', 'crash'],
};

export function canAffect(action: CallAction, { kind, medium, isOrdered = false }: Call): boolean {
  if (isOrdered && (action === 'delay' || action === 'hold')) return false;
  return ACTIONS_BY_MEDIUM[medium].includes(action) && (action !== 'cut-write' || /^(write|append) /.test(kind));
}

/** Whether the action affects the caller instead of the call. */
export function stopsCaller(action: CallAction): action is 'pause' | 'kill' | 'crash' {
  return action === 'pause' || action === 'kill' || action === 'crash';
}

/** A fault's effect on one call. The engine only chooses it, and the code that simulates the call must apply it. */
export interface Interference {
  readonly action: CallAction;
  /** How long the call is delayed. For the `hold` action, this is an upper limit. */
  readonly durationMicros: Micros;
  /** For the `answer` action, the error status that the caller gets instead of a real reply. */
  readonly code: number | undefined;
  /** Describes what happens to the caller, such as `is killed right after write orders.json`. */
  describe(): string;
  /**
   * A `hold` fault delays this call until a competing call starts. At that point, `release` is called with how much
   * longer to wait.
   */
  onCompetitor(release: (delay: Micros) => void): void;
  /**
   * For `pause`, `kill` and `crash`, invoke this right after the call. For `kill` and `crash`, it throws to abort the
   * handler.
   */
  stopCaller(): void;
  /** For `crash-callee`, invoke this when the reply arrives. The callee loses power after the current event. */
  stopCallee(): void;
}
