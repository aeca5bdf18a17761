/**
 * Calls: what a node asks of the world outside it. A process makes requests and file operations, and a state machine sends
 * messages. A `call-fault` affects the calls of one kind.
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
 * The effect of a `call-fault` on a call. `pause`, `kill` and `crash` affect the caller, right after the call.
 * `crash-callee` affects the node that gets the call, right after its reply.
 */
export type CallAction = (typeof CALL_ACTIONS)[number];

/** `proxied` is a request that a proxy can answer by itself. `stream` is any other one on a connection. */
export type CallMedium = 'proxied' | 'stream' | 'file' | 'message';

export interface Call {
  /** The same for all calls that differ only in their data, such as `POST shop/orders/*` or `append-entries`. */
  readonly kind: string;
  readonly medium: CallMedium;
  /** The node that gets the call, if `kind` names only its group. */
  readonly receiver?: string | undefined;
  /** The node that gets the call. Only calls on connections have it. */
  readonly callee?: NodeId;
  /** Whether it makes earlier calls take effect. Faults prefer it. */
  readonly isCommit?: boolean;
  /** The approximate size of a call that arrives in parts, so that the callee may start its work without the rest. */
  readonly uploadBytes?: number;
  /**
   * Whether it is known to change nothing. Faults try other calls first. Only a profiling run asks, because it is slow.
   */
  readonly isRead?: () => boolean;
}

/** A call that a `call-fault` has affected. */
export interface AffectedCall {
  /** The position of the fault in the plan. */
  readonly position: number;
  /** The caller. */
  readonly node: NodeId;
  readonly atMicros: Micros;
  /** The time of the previous call that matched the fault, if there is one. */
  readonly previousMicros: Micros | undefined;
}

const ON_CONNECTIONS = CALL_ACTIONS.filter((action) => action !== 'cut-write');

/** The actions that can affect some calls of a medium. */
export const ACTIONS_BY_MEDIUM: Readonly<Record<CallMedium, readonly CallAction[]>> = {
  proxied: ON_CONNECTIONS,
  stream: ON_CONNECTIONS.filter((action) => action !== 'answer'),
  file: ['fail', 'cut-write', 'kill', 'crash'],
  message: ['fail', 'delay', 'hold', 'pause', 'kill', 'crash'],
};

export function canAffect(action: CallAction, { kind, medium }: Call): boolean {
  return ACTIONS_BY_MEDIUM[medium].includes(action) && (action !== 'cut-write' || kind.startsWith('write '));
}

/** Whether the action affects the caller instead of the call. */
export function stopsCaller(action: CallAction): action is 'pause' | 'kill' | 'crash' {
  return action === 'pause' || action === 'kill' || action === 'crash';
}

/** The effect of a fault on one call. The program that runs the caller carries it out. */
export interface Interference {
  readonly action: CallAction;
  /** The length of a delay, or the maximum length of a hold. */
  readonly durationMicros: Micros;
  /** For `answer`: the code of the proxy's reply. */
  readonly code: number | undefined;
  /** Says what happens to the caller, such as `is killed right after write orders.json`. */
  describe(): string;
  /** For `hold`: `release` runs when the competing call starts, and gets the time that the call should still wait. */
  onCompetitor(release: (delay: Micros) => void): void;
  /** For `pause`, `kill` and `crash`: call this right after the call. The last two throw a signal that ends the handler. */
  stopCaller(): void;
  /** For `crash-callee`: call this when the reply arrives. The callee loses power after the current event. */
  stopCallee(): void;
}
