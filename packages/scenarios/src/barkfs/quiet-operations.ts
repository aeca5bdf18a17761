/** Operations that started after the last fault. They must succeed, or be refused because of their paths. */
import type { BarkfsOptions, FileOperation } from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, SECOND, type Micros } from '@barksim/authoring';
import type { OperationRecord, WorldView } from '@barksim/authoring/protocols';
import { isNamespaceError } from './properties/models/namespace-model.ts';

const DATA_OPERATIONS: readonly FileOperation['f'][] = ['read', 'write', 'append', 'stat', 'snapshot', 'truncate'];

/**
 * Returns the first such operation that ended otherwise, or undefined. `lacksChunk`: data may be lost, so that reads and
 * writes may fail.
 */
export function findUnsuccessfulOperation(
  view: WorldView,
  sinceMicros: Micros,
  lacksChunk: boolean,
  { serverTimeoutMicros, heartbeatMicros }: BarkfsOptions,
): string | undefined {
  // A server reports its disk as full for a while, and the master learns of the end from a heartbeat.
  const fullDiskMicros = serverTimeoutMicros + 3 * heartbeatMicros;
  const isUnsuccessful = ({ invokedAtMicros, outcome, operation, result }: OperationRecord): boolean =>
    invokedAtMicros >= sinceMicros + (result === 'ENOSPC' ? fullDiskMicros : 0) &&
    (outcome === 'failed' || outcome === 'unknown') &&
    !isNamespaceError(result) &&
    // The server may be lost permanently.
    !(operation.f === 'verify' && !view.isUp(operation.server)) &&
    !(lacksChunk && DATA_OPERATIONS.includes((operation as FileOperation).f));
  const record = view.history.operations.find(isUnsuccessful);
  if (record === undefined) return undefined;
  const { operation, client, outcome, result } = record;
  return `${operation.f} ${operation.path ?? 'request'} by ${view.nameOf(client)} ended with the outcome ${outcome}: ${result}`;
}

/** A cluster needs this long to elect a leader, and to know its chunk servers. */
const STARTUP_MICROS = 2 * SECOND;

/** Returns the first operation that took longer than `boundMicros`, or undefined. */
export function findSlowOperation(view: WorldView, sinceMicros: Micros, boundMicros: Micros): string | undefined {
  const durationOf = ({ outcome, invokedAtMicros, returnedAtMicros }: OperationRecord): Micros =>
    (outcome === 'open' ? view.nowMicros : returnedAtMicros) - invokedAtMicros;
  const slow = view.history.operations.find(
    (record) => record.invokedAtMicros >= Math.max(sinceMicros, STARTUP_MICROS) && durationOf(record) > boundMicros,
  );
  return (
    slow &&
    `${slow.operation.f} ${slow.operation.path} by ${view.nameOf(slow.client)} took ${formatMicros(durationOf(slow))}`
  );
}
