/**
 * A replica of the register store. It keeps the latest value of each register. A value with a wrong checksum counts as
 * never written; quorums are large enough to tolerate this. If the disk cannot be read, the replica does not reply.
 */
import type { NodeId } from '@barksim/authoring';
import type { Host, NodeProgram } from '@barksim/authoring/nodes';
import type { RegisterMessage, StoredRegister } from './messages.ts';
import { isLater, NEVER, REGISTER_CELL_PREFIX, REGISTER_MESSAGE_TYPES } from './messages.ts';
import type { RegisterRules } from './register-rules.ts';
import { checksumOf, correctRegisterRules } from './register-rules.ts';

export interface ReplicaState {
  /** Number of accepted writes. */
  storedCount: number;
}

type ReplicaHost = Host<RegisterMessage>;

export function makeReplicaProgram(
  rules: RegisterRules = correctRegisterRules,
): NodeProgram<ReplicaState, RegisterMessage, never, unknown> {
  return {
    kind: 'register-replica',
    messageTypes: REGISTER_MESSAGE_TYPES,
    timerTypes: [],
    start: () => ({ storedCount: 0 }),
    onMessage: (state, message, from, host) => onMessage(rules, state, message, from, host),
    onTimer: () => {},
  };
}

function onMessage(
  rules: RegisterRules,
  state: ReplicaState,
  message: RegisterMessage,
  from: NodeId,
  host: ReplicaHost,
): void {
  if (message.type !== 'query' && message.type !== 'store') return;
  const { request, key } = message;
  const kept = read(rules, key, host);
  if (kept === 'unreadable') return;
  if (message.type === 'query') {
    // The value may not be durable yet. A reader stores it on a quorum before it returns it.
    host.send(from, { type: 'answer', request, stamp: kept?.stamp ?? NEVER, text: kept?.text ?? '' });
    return;
  }
  const { stamp, text } = message;
  if (isLater(stamp, kept?.stamp ?? NEVER)) {
    state.storedCount += 1;
    host.disk
      .cell<StoredRegister>(cellName(key))
      .write({ key, stamp, text, checksum: checksumOf({ key, stamp, text }) });
  }
  host.sendWhenDurable(from, { type: 'stored', request });
}

function cellName(key: number): string {
  return `${REGISTER_CELL_PREFIX}${key}`;
}

/** Returns undefined if there is no valid value. An `EIO` may be temporary, so the replica then does not reply. */
function read(rules: RegisterRules, key: number, host: ReplicaHost): StoredRegister | undefined | 'unreadable' {
  try {
    const stored = host.disk.cell<StoredRegister>(cellName(key)).read();
    if (stored === undefined) return undefined;
    if (rules.isSound(stored, key)) return stored;
  } catch (error) {
    const { code } = error as { readonly code?: string };
    if (code === 'EIO') return 'unreadable';
    if (code !== 'ECORRUPT') throw error;
  }
  host.probe.sometimes('register/unsound');
  return undefined;
}
