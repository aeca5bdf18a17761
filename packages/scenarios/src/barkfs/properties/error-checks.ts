/**
 * Checks unsuccessful operations: every error must have a valid cause, and a failed write must have no effect. Path
 * errors and failed namespace changes are checked by the namespace model instead.
 */
import type { Bytes, ClientOperation, Errno, FileId, FileOperation, MasterState } from '@barksim/barkfs-nodes/barkfs';
import type { Micros, NodeId } from '@barksim/authoring';
import { payloadText, type OperationRecord } from '@barksim/authoring/protocols';
import { mayHaveCorruptReplicas } from './models/excuses.ts';
import { expectedNames, possibleFiles, type FileName } from './models/file-names.ts';
import { ledgerOf, type ObserverContext } from './observer-context.ts';
import { ERRORS_HAVE_CAUSE, FAILURE_HAS_NO_EFFECT } from './property-names.ts';

interface Cause {
  readonly description: string;
  holds(context: ObserverContext, record: OperationRecord): boolean;
}

const CAUSES: Readonly<Partial<Record<Errno, Cause>>> = {
  EINVAL: { description: 'its arguments are invalid', holds: hasInvalidArguments },
  ECANCELED: { description: 'its precondition is false', holds: mayMissCondition },
  ENOSPC: {
    description: 'a disk was full',
    holds: ({ view }) => view.startedFaults.some(({ kind }) => kind === 'disk-full'),
  },
  EIO: {
    description: 'a chunk server had a disk fault',
    holds: ({ view, options }) => options.chunkServers.some((server) => mayHaveCorruptReplicas(view, server)),
  },
  EAGAIN: { description: 'it timed out', holds: hasTimedOut },
  ESTALE: {
    description: 'clients opened more sessions than the masters keep',
    holds: ({ state, options }) => state.openedSessions > options.maxSessions,
  },
};

/** Checks an operation whose outcome is `failed` or `unknown`. */
export function checkError(context: ObserverContext, record: OperationRecord): void {
  const { operation, outcome, result, client } = record;
  const cause = CAUSES[result as Errno];
  if (cause?.holds(context, record) === false) {
    const expected = `an operation ends with ${result} only if ${cause.description}`;
    const seen = `${context.view.nameOf(client)} got ${result} for ${operation.f} ${operation.path}`;
    context.report.violation(ERRORS_HAVE_CAUSE, expected, seen, [client]);
  }
  const data = outcome === 'failed' ? firstPieceOf(context, operation) : '';
  if (data === '') return;
  context.state.failedData.add(data);
  if (context.state.appliedData.has(data)) reportEffect(context, data);
}

/** Checks that the data that a primary just wrote doesn't come from an operation already reported as failed. */
export function checkNotFailed(context: ObserverContext, data: Bytes): void {
  context.state.appliedData.add(data);
  if (context.state.failedData.has(data)) reportEffect(context, data);
}

/** Reports that a failed operation took effect, unless another operation could have written the same data. */
function reportEffect({ view, report }: ObserverContext, data: Bytes): void {
  const writers = view.history.operations.filter(({ operation }) => dataOf(operation).includes(data));
  if (writers.some(({ outcome }) => outcome !== 'failed')) return;
  const { operation, client, result } = writers.at(-1)!;
  report.violation(
    FAILURE_HAS_NO_EFFECT,
    `the ${operation.f} to ${operation.path} has no effect, because it failed with ${result}`,
    `a primary applied ${data.length} of its bytes`,
    [client],
  );
}

/** Returns the data that a write or append carries, or an empty string for other operations. */
export function dataOf(operation: FileOperation): Bytes {
  if (operation.f === 'append') return payloadText(operation.record);
  return operation.f === 'write' ? payloadText(operation.data) : '';
}

/** Returns the part of the data that goes into the first chunk. Clients send the rest only after that part succeeds. */
function firstPieceOf({ options: { chunkBytes } }: ObserverContext, operation: FileOperation): Bytes {
  return dataOf(operation).slice(0, chunkBytes - (operation.f === 'write' ? operation.offset % chunkBytes : 0));
}

function mayMissCondition({ state }: ObserverContext, record: OperationRecord): boolean {
  const heldThroughout = ({ sinceMicros, untilMicros }: FileName): boolean =>
    sinceMicros < record.invokedAtMicros && untilMicros === null;
  return record.operation.onlyIf !== undefined && !expectedNames(state.fileNames, record).some(heldThroughout);
}

export function hasTimedOut(
  { options, cancelsOperations, hasBoundedDrift }: ObserverContext,
  record: OperationRecord,
): boolean {
  const timeoutMicros = Math.min(record.operation.timeoutMicros ?? Infinity, options.operationTimeoutMicros);
  const leastMicros = timeoutMicros * (1 - (2 * options.maxDriftPpm) / 1_000_000);
  return cancelsOperations || !hasBoundedDrift || record.returnedAtMicros - record.invokedAtMicros >= leastMicros;
}

function hasInvalidArguments(context: ObserverContext, record: OperationRecord): boolean {
  const { chunkBytes, appendMaxBytes } = context.options;
  const operation: ClientOperation = record.operation;
  if (operation.f === 'replace-master') return mayRefuseReplacement(context, operation);
  if ('server' in operation) return !context.options.chunkServers.includes(operation.server);
  if (!('path' in operation)) return false;
  if (operation.f === 'append' && operation.record.length > appendMaxBytes) return true;
  if (!['read', 'write', 'append', 'truncate'].includes(operation.f)) return true;
  const { offset = 0, length = dataOf(operation).length } = operation as { offset?: number; length?: number };
  if (![offset, length].every((number) => Number.isSafeInteger(number) && number >= 0)) return true;
  const files = possibleFiles(context.state.fileNames, record, context.options);
  // The namespace model checks paths that don't refer to a file.
  if (files.length === 0) return true;
  if (operation.f === 'read' || operation.f === 'append') return false;
  // The only remaining cause is skipping a chunk. A write can only do that at its start offset, unless the path was
  // reassigned to another file partway through.
  const position = operation.f === 'write' && files.length === 1 ? offset : offset + length - 1;
  const index = Math.floor(position / chunkBytes);
  return files.some(({ fileId }) => countWrittenChunks(context, fileId, record.invokedAtMicros) < index);
}

/**
 * Whether `replace-master` is allowed to fail. It must succeed if it replaces one of the initial masters with a spare,
 * and the run attempts no other replacement.
 */
function mayRefuseReplacement(
  { view, options: { masters } }: ObserverContext,
  { leaving, joining }: { leaving: NodeId; joining: NodeId },
): boolean {
  const { spareCount } = (view.stateOf(masters[0]!) as MasterState).options;
  const spares = masters.slice(masters.length - spareCount);
  const hasOther = view.history.operations.some(
    ({ operation }) =>
      operation.f === 'replace-master' && (operation.leaving !== leaving || operation.joining !== joining),
  );
  return hasOther || !masters.includes(leaving) || spares.includes(leaving) || !spares.includes(joining);
}

/** Counts a file's chunks, up to the last one that had an acknowledged write before `beforeMicros`. */
function countWrittenChunks(context: ObserverContext, fileId: FileId, beforeMicros: Micros): number {
  const isWritten = (handle: number): boolean =>
    ledgerOf(context, handle).mutations.some(
      ({ acknowledged, acknowledgedAtMicros, data }) =>
        acknowledged && acknowledgedAtMicros < beforeMicros && data !== '',
    );
  return (context.state.metadata.files.get(fileId)?.chunks ?? []).findLastIndex(isWritten) + 1;
}
