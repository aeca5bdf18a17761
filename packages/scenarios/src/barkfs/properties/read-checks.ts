/**
 * Checks the data that reads return. All bytes must come from a single file that the path referred to. Each byte must
 * have been written at that position and must not be stale.
 *
 * A read must see every write acknowledged before it began, with one exception. Clients cache replica locations, so a
 * read can reach a replica with an old chunk version. It may then miss writes made at later versions, unless they were
 * acknowledged before the client could have cached that replica's location.
 *
 * A strict read must see every write that was acknowledged before it began or returned by an earlier read.
 */
import type { Bytes, FileId, FileOperation, ReadPiece, ReadResult, StatResult } from '@barksim/barkfs-nodes/barkfs';
import type { Micros } from '@barksim/authoring';
import { payloadText, type OperationRecord, type Reporter } from '@barksim/authoring/protocols';
import { checkAcknowledgedMutation } from './durability-checks.ts';
import { requiredCopies } from './models/excuses.ts';
import { READ_CONTENTS } from './property-names.ts';
import type { LedgerMutation } from './models/chunk-ledger.ts';
import {
  acknowledge,
  addBlockOf,
  byteOf,
  evidenceOf,
  findStaleByte,
  mutationOrder,
  type ChunkLedger,
} from './models/chunk-ledger.ts';
import { oldestLocationMicros, possibleFiles } from './models/file-names.ts';
import { isHidden } from './models/namespace-model.ts';
import { chunkOf, ledgerOf, type ObserverContext } from './observer-context.ts';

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
    const handle = piece === undefined ? context.state.metadata.files.get(result.fileId)?.chunks[index] : piece.handle;
    const ledger = handle === undefined ? undefined : ledgerOf(context, handle);
    if (piece !== undefined) {
      files = files.filter(({ fileId }) => (ledger?.files.get(fileId) ?? -Infinity) >= cachedSince);
      if (files.length === 0 || ledger?.index !== index) {
        reportWrong(
          context,
          record,
          `bytes ${from} to ${to} from chunk ${piece.handle}, which doesn't hold that part of the file`,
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
  checkLength(context, record, result);
}

/**
 * With strict consistency, data that has been read must not disappear. So if a byte in `data` can only have come from
 * one mutation (or its retries), we treat that mutation as acknowledged from now on.
 */
function recordSeen(context: ObserverContext, ledger: ChunkLedger, data: Bytes, offset: number): void {
  if (ledger.acknowledgedData.startsWith(data, offset)) return;
  for (let i = 0; i < data.length; i += 1) {
    if (data[i] === '\0' || data[i] === ledger.acknowledgedData[offset + i]) continue;
    const [first, ...others] = ledger.mutations.filter((mutation) => byteOf(mutation, offset + i) === data[i]);
    if (first === undefined || first.acknowledged) continue;
    if (others.some((other) => other.offset !== first.offset || other.data !== first.data)) continue;
    const seen = mayBeAssembled(context, ledger) ? addBlockOf(ledger, first, offset + i, context.options) : first;
    acknowledge(ledger, seen, context.view.nowMicros);
    checkAcknowledgedMutation(context, ledger, seen);
  }
}

/**
 * Whether all of a chunk's replicas may be damaged. If so, the chunk may have been rebuilt from the intact blocks of
 * different replicas, and may contain only some blocks of a failed write.
 */
function mayBeAssembled(context: ObserverContext, { handle }: ChunkLedger): boolean {
  const chunk = chunkOf(context, handle);
  return chunk === undefined || requiredCopies(context.view, context.options, chunk) <= 0;
}

/** Checks the file id, change time and size that `stat` returned. */
export function checkStat(context: ObserverContext, record: OperationRecord, result: StatResult): void {
  if (result.kind === 'directory') return;
  const { state, report, view } = context;
  const { path, withoutSize = false } = record.operation;
  const violation = (expected: string, seen: string): void =>
    report.violation(READ_CONTENTS, expected, `${view.nameOf(record.client)} got ${seen}`, [record.client]);
  if (!hadPath(context, record, result.fileId))
    violation(`stat returns a file that was at ${path}`, `file ${result.fileId}`);
  const times = state.changeTimes.get(result.fileId) ?? [];
  if (!times.includes(result.changedAtWall))
    violation(`the modification time of ${path} is ${times.join(' or ')}`, String(result.changedAtWall));
  const [least, greatest] = withoutSize ? [0, 0] : sizeBounds(context, record, result);
  if (result.size < least || result.size > greatest)
    violation(`the size of ${path} is between ${least} and ${greatest} bytes`, `${result.size} bytes`);
}

/** Whether the operation's path could have referred to this file. Always true for paths in `/.deleted`. */
function hadPath({ state, options }: ObserverContext, record: OperationRecord, fileId: FileId): boolean {
  return (
    isHidden(record.operation.path) ||
    possibleFiles(state.fileNames, record, options).some((name) => name.fileId === fileId)
  );
}

/**
 * Returns the range of valid sizes for a file. The size must cover every write that a read has to see, but nothing that
 * was never written.
 */
function sizeBounds(
  context: ObserverContext,
  record: OperationRecord,
  { fileId, pieces }: Pick<ReadResult, 'fileId' | 'pieces'>,
): [least: number, greatest: number] {
  const { state, options } = context;
  const file = state.metadata.files.get(fileId);
  if (file === undefined) return [0, Infinity];
  const cachedSince = oldestLocationMicros(record, options);
  let least = 0;
  let greatest = 0;
  for (const [index, handle] of file.chunks.entries()) {
    const piece = pieces.find((other) => other.index === index);
    // The last chunk may be empty if a write to it failed.
    greatest = Math.max(greatest, index * options.chunkBytes);
    for (const mutation of ledgerOf(context, piece?.handle ?? handle).mutations) {
      const end = index * options.chunkBytes + mutation.offset + mutation.data.length;
      greatest = Math.max(greatest, end);
      if (mustSee(mutation, record, piece, cachedSince)) least = Math.max(least, end);
    }
  }
  return [least, greatest];
}

/** Checks that a read returns the right file id, and is only cut short by the end of the file. */
function checkLength(context: ObserverContext, record: OperationRecord, result: ReadResult): void {
  const { offset, length }: ReadOperation = record.operation;
  if (length === 0) return;
  if (!hadPath(context, record, result.fileId)) return reportWrong(context, record, `file ${result.fileId}`);
  const [least, greatest] = sizeBounds(context, record, result);
  const upTo = (size: number): number => Math.min(length, Math.max(0, size - offset));
  if (result.data.length >= upTo(least) && result.data.length <= upTo(greatest)) return;
  reportWrong(context, record, `${result.data.length} bytes from a file that is ${least} to ${greatest} bytes long`);
}

function mustSee(
  mutation: LedgerMutation,
  record: OperationRecord,
  piece: ReadPiece | undefined,
  cachedSince: Micros,
): boolean {
  if (!mutation.acknowledged) return false;
  const isWithinServedVersion = piece !== undefined && mutation.order < mutationOrder(piece.servedVersion + 1, 0);
  return mutation.acknowledgedAtMicros < (isWithinServedVersion ? record.invokedAtMicros : cachedSince);
}

function reportWrong(
  context: ObserverContext,
  record: OperationRecord,
  seen: string,
  events: Parameters<Reporter['violation']>[4] = {},
): void {
  const { offset, length, path }: ReadOperation = record.operation;
  const name = context.view.nameOf(record.client);
  context.report.violation(
    READ_CONTENTS,
    `a read of ${length} bytes from ${path} at offset ${offset} returns what was written there, ` +
      'and is no more stale than the cached location',
    `${name} got ${seen}`,
    [record.client],
    events,
  );
}
