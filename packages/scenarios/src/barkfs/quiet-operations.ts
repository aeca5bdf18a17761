/** Operations that started after the last fault. They must succeed, or be refused because of their paths. */
import type { FileOperation } from '@barksim/barkfs-nodes/barkfs';
import { MILLISECOND, type Micros } from '@barksim/authoring';
import type { OperationRecord, WorldView } from '@barksim/authoring/observers';
import { isNamespaceError } from './properties/namespace-model.ts';

const DATA_OPERATIONS: readonly FileOperation['f'][] = ['read', 'write', 'append', 'stat', 'snapshot', 'truncate'];

/** The master only learns from a heartbeat that a disk has space again. */
const FULL_DISK_MICROS = 300 * MILLISECOND;

/**
 * Returns the first such operation that ended otherwise, or undefined. `lacksChunk`: data may be lost, so that reads and
 * writes may fail.
 */
export function findUnsuccessfulOperation(
  view: WorldView,
  sinceMicros: Micros,
  lacksChunk: boolean,
): string | undefined {
  const isUnsuccessful = ({ invokedAtMicros, outcome, operation, result }: OperationRecord): boolean =>
    invokedAtMicros >= sinceMicros + (result === 'ENOSPC' ? FULL_DISK_MICROS : 0) &&
    (outcome === 'failed' || outcome === 'unknown') &&
    !isNamespaceError(result) &&
    !(lacksChunk && DATA_OPERATIONS.includes((operation as FileOperation).f));
  const record = view.history.operations.find(isUnsuccessful);
  if (record === undefined) return undefined;
  const { operation, client, outcome, result } = record;
  return `${operation.f} ${operation.path} by ${view.nameOf(client)} ended with the outcome ${outcome}: ${result}`;
}
