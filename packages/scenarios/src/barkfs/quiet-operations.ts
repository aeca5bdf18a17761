/** Checks operations that start after the last fault. They may only fail because of their path, as with `ENOENT`. */
import type { BarkfsOptions, FileOperation } from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, SECOND, type Micros } from '@barksim/authoring';
import type { OperationRecord, WorldView } from '@barksim/authoring/protocols';
import { isNamespaceError } from './properties/models/namespace-model.ts';

const DATA_OPERATIONS: readonly FileOperation['f'][] = ['read', 'write', 'append', 'stat', 'snapshot', 'truncate'];

/**
 * Describes the first operation since `sinceMicros` that should have succeeded but didn't, if there is one. If
 * `lacksChunk` is true, faults made some data unavailable, so data operations are allowed to fail.
 */
export function findUnsuccessfulOperation(
  view: WorldView,
  sinceMicros: Micros,
  lacksChunk: boolean,
  { serverTimeoutMicros, heartbeatMicros }: BarkfsOptions,
): string | undefined {
  // A server keeps reporting a full disk for a while, and the master only learns otherwise from a heartbeat.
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
  const request = `${operation.f} ${operation.path ?? 'request'}`;
  return `${request} by ${view.nameOf(client)} ended with ${result} (outcome: ${outcome})`;
}

/** The time a new cluster needs to elect a leader and register its chunk servers. */
const STARTUP_MICROS = 2 * SECOND;

/** Describes the first operation that took longer than `boundMicros`, if there is one. */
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
