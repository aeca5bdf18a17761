/** Sends administrative requests and handles their replies. */
import { LEADER, onceHeader } from '@barksim/authoring/protocols';
import type { BarkfsMessage, MasterReply } from '../messages.ts';
import type { BarkfsOptions } from '../options.ts';
import type { OperatorOperation } from './client-operations.ts';
import type { ActiveOperation, ClientContext, FileClientState } from './file-client-state.ts';
import { endOk, sendRequest } from './operation-calls.ts';

/** Whether the operation's `joining` node is a master, or its `server` is a chunk server. */
export function hasValidNodes(operation: OperatorOperation, { masters, chunkServers }: BarkfsOptions): boolean {
  if (operation.f === 'replace-master') return masters.includes(operation.joining);
  return !('server' in operation) || chunkServers.includes(operation.server);
}

export function sendOperatorRequest(
  context: ClientContext,
  active: ActiveOperation,
  operation: OperatorOperation,
): void {
  if (operation.f !== 'verify' && operation.f !== 'report') active.changesInDoubt += 1;
  const callee = operation.f === 'verify' ? operation.server : LEADER;
  const request = (number: number): BarkfsMessage => requestOf(context.state, active, operation, number);
  sendRequest(context, active, request, { callee });
}

function requestOf(
  { caller, session }: FileClientState,
  { report }: ActiveOperation,
  operation: OperatorOperation,
  request: number,
): BarkfsMessage {
  switch (operation.f) {
    case 'drain':
    case 'undrain': {
      const isDraining = operation.f === 'drain';
      return { type: 'drain', ...onceHeader(caller, session, request), server: operation.server, isDraining };
    }
    case 'purge-orphans':
      return { type: 'purge-orphans', ...onceHeader(caller, session, request) };
    case 'replace-master':
      return { type: 'replace-master', request, leaving: operation.leaving, joining: operation.joining };
    case 'verify':
      return { type: 'verify', request, isStart: operation.isStart };
    case 'report': {
      const { id = '', text = '' } = report ?? {};
      return { type: 'ask-report', request, subject: operation.subject, id, offset: text.length };
    }
  }
}

/** Collects one piece of a report. A piece at offset 0 starts a new report. */
export function onReportPiece(
  context: ClientContext,
  active: ActiveOperation,
  { id, offset, text: piece, isLast }: Extract<MasterReply, { type: 'report-piece' }>,
): void {
  if (offset === 0 && active.report !== null) context.host.probe.sometimes('barkfs/report-restarted');
  const text = offset === 0 ? piece : active.report!.text + piece;
  active.report = { id, text };
  if (isLast) endOk(context.state, active, { report: JSON.parse(text) });
  else sendOperatorRequest(context, active, active.operation as OperatorOperation);
}
