/** Checks the results that clients record: reads, writes, the order of appends, the namespace, and errors. */
import type { OperationRecord } from '@barksim/authoring/protocols';
import type {
  ChunkHandle,
  FileId,
  FileOperation,
  MutationResult,
  ReadResult,
  StatResult,
} from '@barksim/barkfs-nodes/barkfs';
import { checkUnsuccessfulRead } from './corrupt-read-checks.ts';
import { checkError, dataOf } from './error-checks.ts';
import { findMutation, mutationOrder } from './models/chunk-ledger.ts';
import { dropExpiredNames, expectedNames, possibleFiles } from './models/file-names.ts';
import { addNamespaceOperation, checkNamespace } from './namespace-checks.ts';
import { chunkOf, ledgerOf, type ObserverContext } from './observer-context.ts';
import { APPEND, NAMESPACE_LINEARIZABLE, READ_FRESHNESS, WRITE_WHOLE } from './property-names.ts';
import { checkReadContents, checkStat } from './read-checks.ts';
import { checkPrompt, checkReplacementEnds, checkSuccess } from './success-checks.ts';

export function checkHistory(context: ObserverContext): void {
  const { view, state, options } = context;
  const { ended } = view.history;
  if (state.endedSeen === ended.length) return;
  state.workedAtMicros = view.nowMicros;
  while (state.endedSeen < ended.length) {
    const record = ended[state.endedSeen++]!;
    addNamespaceOperation(state.namespace, record);
    checkPrompt(context, record);
    if (!state.knowsMetadata) continue;
    if (record.outcome !== 'ok') {
      checkError(context, record);
      if (record.operation.f === 'read' && record.outcome === 'failed') checkUnsuccessfulRead(context, record);
      checkSuccess(context, record);
      checkReplacementEnds(context, record);
      continue;
    }
    const operation = record.operation as FileOperation;
    if (operation.f === 'read') {
      checkRead(context, record, record.result as ReadResult);
      checkReadContents(context, record, record.result as ReadResult);
    }
    if ('onlyIf' in operation) checkCondition(context, record);
    if (operation.f === 'stat') checkStat(context, record, record.result as StatResult);
    if (operation.f === 'write' || operation.f === 'append') {
      checkWrite(context, record, record.result as MutationResult);
      checkWrittenData(context, record, record.result as MutationResult);
    }
    if (operation.f === 'append') checkAppend(context, record, record.result as MutationResult);
  }
  if (view.history.invokedCount !== view.history.endedCount) return;
  checkNamespace(context);
  state.fileNames = dropExpiredNames(state.fileNames, options, view.nowMicros);
}

/** Checks that a read didn't use an expired location cache entry, or a replica older than the cached chunk version. */
function checkRead(context: ObserverContext, record: OperationRecord, result: ReadResult): void {
  for (const piece of result.pieces) {
    if (piece.servedVersion < piece.cachedVersion) {
      context.report.violation(
        READ_FRESHNESS,
        `a read of chunk ${piece.handle} is served at version ${piece.cachedVersion} or later`,
        `${context.view.nameOf(piece.server)} served it at version ${piece.servedVersion}`,
        [record.client, piece.server],
      );
    }
    if (piece.cacheAgeMicros > context.options.cacheTimeoutMicros) {
      context.report.violation(
        READ_FRESHNESS,
        `cached locations are used for at most ${context.options.cacheTimeoutMicros} microseconds`,
        `${context.view.nameOf(record.client)} used a location that was ${piece.cacheAgeMicros} microseconds old`,
        [record.client],
      );
    }
  }
}

/** Checks that a change with `onlyIf` only succeeded if that path referred to that file while it was in progress. */
function checkCondition({ state, report, view }: ObserverContext, record: OperationRecord): void {
  const { client, operation, invokedAtMicros } = record;
  const { path, fileId } = operation.onlyIf;
  const names = expectedNames(state.fileNames, record);
  if (names.some(({ untilMicros }) => (untilMicros ?? Infinity) >= invokedAtMicros)) return;
  const seen = `${operation.f} ${operation.path} by ${view.nameOf(client)} succeeded anyway`;
  report.violation(NAMESPACE_LINEARIZABLE, `a change fails unless ${path} refers to file ${fileId}`, seen, [client]);
}

/** Checks that an acknowledged write went entirely to one file, and that its path referred to that file. */
function checkWrite(context: ObserverContext, record: OperationRecord, result: MutationResult): void {
  const { state, options, report, view } = context;
  const written = result.pieces.map(({ handle }) => ownerOf(context, handle));
  const files = possibleFiles(state.fileNames, record, options);
  if (files.some(({ fileId }) => written.every((other) => other === fileId))) return;
  const candidates = files.map(({ fileId }) => `file ${fileId}`).join(', then ');
  report.violation(
    WRITE_WHOLE,
    `the acknowledged write to ${record.operation.path} goes to a single file that has, or recently had, that path`,
    `${view.nameOf(record.client)} wrote to file ${written.join(' and file ')}; the path referred to ${candidates}`,
    [record.client],
  );
}

/** Checks that primaries acknowledged exactly the operation's data, at the requested or returned offset. */
function checkWrittenData(context: ObserverContext, record: OperationRecord, { pieces }: MutationResult): void {
  const { operation, client } = record;
  const { chunkBytes } = context.options;
  let written = '';
  for (const { handle, index, version, serial, offset, length } of pieces) {
    const ledger = ledgerOf(context, handle);
    const mutation = findMutation(ledger, mutationOrder(version, serial));
    const isAsReturned =
      mutation?.acknowledged === true &&
      ledger.index === index &&
      mutation.offset === offset &&
      mutation.data.length === length;
    const isInPlace = operation.f === 'append' || index * chunkBytes + offset === operation.offset + written.length;
    if (!isAsReturned || !isInPlace) break;
    written += mutation.data;
  }
  if (written === dataOf(operation)) return;
  context.report.violation(
    operation.f === 'append' ? APPEND : WRITE_WHOLE,
    `all ${dataOf(operation).length} bytes of the acknowledged ${operation.f} to ${operation.path} are in place`,
    `primaries acknowledged different data at that offset (${written.length} bytes)`,
    [client],
  );
}

/** Returns the file that a chunk was created for. No other file can have written to it: shared chunks are read-only. */
function ownerOf(context: ObserverContext, handle: ChunkHandle): FileId | undefined {
  const [first] = ledgerOf(context, handle).files.keys();
  return first;
}

/** The multiplier that combines a chunk index and an offset into one position. Must exceed the chunk size. */
const POSITIONS_PER_CHUNK = 0x1_0000_0000;

/** Checks that the record follows all records that were acknowledged before the append began. */
function checkAppend(context: ObserverContext, record: OperationRecord, result: MutationResult): void {
  const [piece] = result.pieces;
  if (piece === undefined)
    return context.report.violation(APPEND, 'an append returns its offset', 'no offset was returned', [record.client]);
  const chunk = chunkOf(context, piece.handle);
  if (chunk === undefined) return;
  const appends = context.state.appends.get(chunk.fileId) ?? [];
  context.state.appends.set(chunk.fileId, appends);
  const place = piece.index * POSITIONS_PER_CHUNK + piece.offset;
  const before = appends.findLast(({ returnedOrder }) => returnedOrder < record.invokedOrder)?.furthest ?? -1;
  if (place <= before) {
    const previous = `chunk ${Math.floor(before / POSITIONS_PER_CHUNK)}, offset ${before % POSITIONS_PER_CHUNK}`;
    context.report.violation(
      APPEND,
      `the record comes after the previously acknowledged record at ${previous}`,
      `it is at chunk ${piece.index}, offset ${piece.offset}`,
      [record.client],
    );
  }
  appends.push({ returnedOrder: record.returnedOrder, furthest: Math.max(appends.at(-1)?.furthest ?? -1, place) });
}
