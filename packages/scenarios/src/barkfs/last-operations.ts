/**
 * Final operations that confirm BarkFS works again after the last fault. Each client appends to a shared file, creates
 * a file, writes across a chunk boundary, and reads the data back.
 */
import { zeroBytes, type BarkfsOptions, type FileOperation, type ReadResult } from '@barksim/barkfs-nodes/barkfs';
import { payloadText, type OperationRecord, type WorldView } from '@barksim/authoring/protocols';
import { makeRecord } from './workload/records.ts';
import type { Workload } from './workload/workload.ts';

/** Returns a client's final operations. `client` is a zero-based index. */
export function lastOperations(client: number, chunkBytes: number, sharedPath: string): FileOperation[] {
  const path = `/last-${client + 1}`;
  return [
    { f: 'append', path: sharedPath, record: makeRecord(client, 0, chunkBytes / 4) },
    { f: 'create', path },
    { f: 'write', path, offset: chunkBytes / 2, data: makeRecord(client, 1, chunkBytes) },
    { f: 'read', path, offset: 0, length: 2 * chunkBytes },
  ];
}

/** Describes the first of the final operations that didn't succeed, if there is one. An append only has to end. */
export function findFailedOperation(
  view: WorldView,
  workloads: readonly Workload[],
  options: BarkfsOptions,
): string | undefined {
  const firstClient = options.masters.length + options.chunkServers.length;
  for (const [position, workload] of workloads.entries()) {
    const operations = workload.kind === 'random' ? (workload.lastOperations ?? []) : [];
    const client = firstClient + position;
    for (const operation of operations) {
      const record = view.history.operations.findLast(
        (other) => other.client === client && isSame(other.operation, operation),
      );
      const seen = record === undefined ? 'never started' : describeFailure(record, operations);
      if (seen !== undefined) return `${operation.f} ${operation.path} by ${view.nameOf(client)} ${seen}`;
    }
  }
  return undefined;
}

function isSame(left: FileOperation, right: FileOperation): boolean {
  return left.f === right.f && left.path === right.path && JSON.stringify(left) === JSON.stringify(right);
}

function describeFailure(
  { operation, outcome, result }: OperationRecord,
  operations: readonly FileOperation[],
): string | undefined {
  if (outcome === 'open') return 'never finished';
  // Anything may have happened to the shared file. `checkSuccess` and the namespace model require a cause for an error.
  if (operation.f === 'append') return undefined;
  if (outcome !== 'ok') return `ended with ${result}`;
  if (operation.f !== 'read') return undefined;
  const written = operations.find((other) => other.f === 'write');
  const expected = written === undefined ? '' : zeroBytes(written.offset) + payloadText(written.data);
  const { data } = result as ReadResult;
  return data === expected
    ? undefined
    : `returned ${data.length} bytes that differ from the ${expected.length} written`;
}
