/**
 * The BarkFS client library. To embed it, a node program keeps a `FileClientState` in its own state and forwards
 * messages and timers to the library. The program can run several operations concurrently, and gets their outcomes from
 * `onMessage` and `onTimer`.
 *
 * ```ts
 * const id = files.start(state.files, { f: 'create', path: '/a' }, host);
 * // later, in onMessage or onTimer:
 * for (const ended of files.onMessage(state.files, message, from, host)) …
 * ```
 */
import type { NodeId } from '@barksim/authoring';
import { newCaller, onCallTimer } from '@barksim/authoring/protocols';
import type { BarkfsMessage } from '../messages.ts';
import type { BarkfsOptions, TopologyChange } from '../options.ts';
import type { ClientOperation, EndedOperation } from './client-operations.ts';
import { correctFileClientRules, type FileClientRules } from './file-client-rules.ts';
import type { FileClientHost, FileClientState, FileClientTimer } from './file-client-state.ts';
import { giveUp } from './operation-calls.ts';
import { onCallFailed, onMessage } from './operation-replies.ts';
import { onRetry, startOperation } from './operation-steps.ts';

export interface FileClient {
  createState(options: BarkfsOptions, host: FileClientHost): FileClientState;
  /** Starts an operation and returns its id. The outcome is never reported before this function returns. */
  start(state: FileClientState, operation: ClientOperation, host: FileClientHost): number;
  /** Cancels an operation and returns its outcome. Returns undefined if it has already finished. */
  cancel(state: FileClientState, id: number, host: FileClientHost): EndedOperation | undefined;
  /** Tells the library that nodes were added or removed. */
  setTopology(state: FileClientState, topology: TopologyChange['topology']): void;
  /** Handles a message and returns any operations that finished. Ignores non-BarkFS messages. */
  onMessage(
    state: FileClientState,
    message: BarkfsMessage,
    from: NodeId,
    host: FileClientHost,
  ): readonly EndedOperation[];
  /** Handles a timer and returns any operations that finished. Ignores timers not in `FILE_CLIENT_TIMER_TYPES`. */
  onTimer(state: FileClientState, timer: FileClientTimer, host: FileClientHost): readonly EndedOperation[];
}

/**
 * Creates a BarkFS client. Your node program stores the client's state and forwards messages and timers to it.
 *
 * @example
 * import { makeFileClient } from 'barkfs/nodes';
 *
 * const files = makeFileClient();
 */
export function makeFileClient(rules: FileClientRules = correctFileClientRules): FileClient {
  return {
    createState,
    setTopology,
    start(state, operation, host) {
      const id = startOperation({ rules, state, host }, operation);
      if (state.ended.length > 0) host.after(0, { type: 'report-ended' });
      return id;
    },
    cancel(state, id, host) {
      const active = state.operations.get(id);
      if (active === undefined) return undefined;
      giveUp({ rules, state, host }, active);
      return state.ended.pop();
    },
    onMessage(state, message, from, host) {
      onMessage({ rules, state, host }, message, from);
      return takeEnded(state);
    },
    onTimer(state, timer, host) {
      if (timer.type === 'retry-operation') onRetry({ rules, state, host }, timer.operation);
      if (timer.type === 'call') {
        const failed = onCallTimer(state.caller, timer.number, host);
        if (failed !== undefined) onCallFailed({ rules, state, host }, failed);
      }
      return takeEnded(state);
    },
  };
}

function createState(options: BarkfsOptions, host: FileClientHost): FileClientState {
  const callerOptions = { service: options.masters, attemptTimeoutMicros: options.requestTimeoutMicros };
  return {
    options,
    caller: newCaller(callerOptions, host.random),
    session: 0,
    cache: new Map(),
    nextOperation: 1,
    operations: new Map(),
    ended: [],
  };
}

function setTopology(state: FileClientState, topology: TopologyChange['topology']): void {
  const { caller, options } = state;
  // After a restore, all the masters are new, so none of them knows the session.
  if (!options.masters.some((master) => topology.masters.includes(master))) state.session = 0;
  state.options = { ...options, ...topology };
  state.caller = { ...caller, options: { ...caller.options, service: topology.masters } };
}

const NONE: readonly EndedOperation[] = [];

function takeEnded(state: FileClientState): readonly EndedOperation[] {
  if (state.ended.length === 0) return NONE;
  const { ended } = state;
  state.ended = [];
  return ended;
}
