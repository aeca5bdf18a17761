/** Starts an operation's calls, and records its outcome when it finishes. */
import type { NodeId } from '@barksim/authoring';
import { endCall, LEADER, startCall } from '@barksim/authoring/protocols';
import type { BarkfsMessage } from '../messages.ts';
import { withAttributesOf } from '../metadata/attributes.ts';
import type { Errno } from '../metadata/operations.ts';
import type { FileResult } from './client-operations.ts';
import type { ActiveOperation, ClientContext, FileClientState } from './file-client-state.ts';

/** Sends the operation's next request. By default, it goes to the leading master until the operation's deadline. */
export function sendRequest(
  { state, host }: ClientContext,
  active: ActiveOperation,
  request: (number: number) => BarkfsMessage,
  target: { readonly callee: NodeId; readonly maxAttempts?: number } = { callee: LEADER },
): void {
  active.call = startCall(
    state.caller,
    { owner: active.id, deadlineMicros: active.deadline, request, ...target },
    host,
  );
}

export function resultOf(active: ActiveOperation): FileResult {
  const { file, size, readData, readPieces, mutationPieces } = active;
  if (file !== null) {
    const { fileId, changedAtWall } = file;
    return withAttributesOf({ kind: 'file', fileId, size, changedAtWall, pieces: readPieces.slice() }, file);
  }
  if (active.operation.f === 'read') return { fileId: active.fileId, data: readData, pieces: readPieces.slice() };
  return { pieces: mutationPieces.slice() };
}

export function endOk(state: FileClientState, active: ActiveOperation, result: FileResult): void {
  state.operations.delete(active.id);
  state.ended.push({ id: active.id, outcome: 'ok', result });
}

/** Ends an operation with an error. The outcome is `unknown` if a change may have been applied. */
export function endFailed(state: FileClientState, active: ActiveOperation, errno: Errno): void {
  state.operations.delete(active.id);
  state.ended.push({ id: active.id, outcome: active.changesInDoubt > 0 ? 'unknown' : 'failed', errno });
}

/** Ends an operation that timed out or was canceled. */
export function giveUp({ state, host }: ClientContext, active: ActiveOperation): void {
  endCall(state.caller, active.call, host);
  host.cancelTimer(active.retryTimer);
  endFailed(state, active, active.lastError);
}
