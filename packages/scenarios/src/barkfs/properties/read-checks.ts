/**
 * Checks the data of reads. All bytes must be from one file that the path named. Each byte must have been written at
 * its position, and must not be older than the writes that the read has to see.
 *
 * These are the writes that were acknowledged before the read began, up to the version of the replica. Writes at later
 * versions only count if they were acknowledged before the client could have cached the location.
 *
 * A strict read has to see every write that was acknowledged before it began, or that an earlier read has returned.
 */
import type { Bytes, FileOperation, ReadPiece, ReadResult, StatResult } from '@barksim/barkfs-nodes/barkfs';
import type { Micros } from '@barksim/authoring';
import { payloadText } from '@barksim/authoring/nodes';
import type { OperationRecord, ViolationEvents } from '@barksim/authoring/observers';
import { checkAcknowledgedMutation } from './durability-checks.ts';
import { READ_CONTENTS } from './property-names.ts';
import type { LedgerMutation } from './chunk-ledger.ts';
import { acknowledge, byteOf, evidenceOf, findStaleByte, mutationOrder, type ChunkLedger } from './chunk-ledger.ts';
import type { FileName } from './file-names.ts';
import { oldestLocationMicros, possibleFiles } from './file-names.ts';
import { ledgerOf, type ObserverContext } from './observer-context.ts';

type ReadOperation = Extract<FileOperation, { f: 'read' }>;

export function checkReadContents(context: ObserverContext, record: OperationRecord, result: ReadResult): void {
  const { offset, length }: ReadOperation = record.operation;
  const { chunkBytes } = context.options;
  const cachedSince = oldestLocationMicros(record, context.options);
  let files = possibleFiles(context.state.fileNames, record, context.options);
  const end = offset + length;
  for (let from = offset; from < end;) {
    const index = Math.floor(from / chunkBytes);
    const to = Math.min(end, (index + 1) * chunkBytes);
    const data = payloadText(result.data).slice(from - offset, to - offset);
    const piece = result.pieces.find((other) => other.index === index);
    const handle = piece === undefined ? onlyChunkAt(context, files, index) : piece.handle;
    const ledger = handle === undefined ? undefined : ledgerOf(context, handle);
    if (piece !== undefined) {
      files = files.filter(({ fileId }) => (ledger?.files.get(fileId) ?? -Infinity) >= cachedSince);
      if (files.length === 0) {
        reportWrong(
          context,
          record,
          `bytes ${from} to ${to} from chunk ${piece.handle}, which is not part of the file`,
        );
        return;
      }
    }
    const mustBeSeen = (mutation: LedgerMutation): boolean => mustSee(mutation, record, piece, cachedSince);
    const wrong = ledger === undefined ? -1 : findStaleByte(ledger, data, from % chunkBytes, to - from, mustBeSeen);
    if (wrong >= 0) {
      const seen = data[wrong - (from % chunkBytes)];
      reportWrong(
        context,
        record,
        `${seen === undefined ? 'no data' : JSON.stringify(seen)} for byte ${index * chunkBytes + wrong}`,
        ledger === undefined ? {} : evidenceOf(ledger, wrong),
      );
      return;
    }
    if (ledger !== undefined && context.options.consistency === 'strict')
      recordSeen(context, ledger, data, from % chunkBytes);
    from = to;
  }
}

/** Treats a mutation as acknowledged if a read has returned a byte that only it, or a retry of it, has written. */
function recordSeen(context: ObserverContext, ledger: ChunkLedger, data: Bytes, offset: number): void {
  if (ledger.acknowledgedData.startsWith(data, offset)) return;
  for (let i = 0; i < data.length; i += 1) {
    if (data[i] === '\0' || data[i] === ledger.acknowledgedData[offset + i]) continue;
    const [first, ...others] = ledger.mutations.filter((mutation) => byteOf(mutation, offset + i) === data[i]);
    if (first === undefined || first.acknowledged) continue;
    if (others.some((other) => other.offset !== first.offset || other.data !== first.data)) continue;
    acknowledge(ledger, first, context.view.nowMicros);
    checkAcknowledgedMutation(context, ledger, first);
  }
}

/**
 * Checks the size of a file. It includes all writes that a read would have to see, and nothing that was never written. Not
 * checked if the path may have named several files.
 */
export function checkSize(context: ObserverContext, record: OperationRecord, result: StatResult): void {
  const { state, options, report, view } = context;
  const files = possibleFiles(state.fileNames, record, options);
  const file = files.length === 1 ? state.metadata.files.get(files[0]!.fileId) : undefined;
  if (result.kind === 'directory' || file === undefined) return;
  const cachedSince = oldestLocationMicros(record, options);
  let [least, greatest] = [0, 0];
  for (const [index, handle] of file.chunks.entries()) {
    const piece = result.pieces.find((other) => other.index === index);
    // The last chunk may be empty, because a write to it has failed.
    greatest = Math.max(greatest, index * options.chunkBytes);
    for (const mutation of ledgerOf(context, piece?.handle ?? handle).mutations) {
      const end = index * options.chunkBytes + mutation.offset + mutation.data.length;
      greatest = Math.max(greatest, end);
      if (mustSee(mutation, record, piece, cachedSince)) least = Math.max(least, end);
    }
  }
  if (result.size >= least && result.size <= greatest) return;
  report.violation(
    READ_CONTENTS,
    `the size of ${record.operation.path} is between ${least} and ${greatest} bytes`,
    `${view.nameOf(record.client)} got ${result.size} bytes`,
    [record.client],
  );
}

function mustSee(
  mutation: LedgerMutation,
  record: OperationRecord,
  piece: ReadPiece | undefined,
  cachedSince: Micros,
): boolean {
  if (!mutation.acknowledged) return false;
  const isOfServedVersion = piece !== undefined && mutation.order < mutationOrder(piece.servedVersion + 1, 0);
  return mutation.acknowledgedAtMicros < (isOfServedVersion ? record.invokedAtMicros : cachedSince);
}

/** Returns the chunk that the read should have found, or undefined if the path may have named several files. */
function onlyChunkAt(context: ObserverContext, files: readonly FileName[], index: number): number | undefined {
  return files.length === 1 ? context.state.metadata.files.get(files[0]!.fileId)?.chunks[index] : undefined;
}

function reportWrong(
  context: ObserverContext,
  record: OperationRecord,
  seen: string,
  events: ViolationEvents = {},
): void {
  const { offset, length, path }: ReadOperation = record.operation;
  const name = context.view.nameOf(record.client);
  context.report.violation(
    READ_CONTENTS,
    `a read of ${length} bytes at ${offset} of ${path} returns what was written there, as new as the cached location allows`,
    `${name} got ${seen}`,
    [record.client],
    events,
  );
}
