/**
 * Writes a large snapshot to disk in pieces, so that the node can handle other events in between (dissertation 5.1.1).
 * The `SnapshotHead` is written last, once all pieces are durable. If the node crashes before then, it uses the
 * previous snapshot.
 */
import { DiskError, type Disk } from '@barksim/authoring/protocols';
import type { Snapshot } from '../messages.ts';
import { readSealed, writeSealed } from '../sealed-cell.ts';

const PIECE_PREFIX = 'raft/piece/';

/** A snapshot, minus the items that are stored in separate pieces. */
export interface SnapshotHead extends Snapshot {
  readonly pieceCount?: number;
}

/** A slice of one of the state machine's `snapshotLists`. */
interface SnapshotPiece {
  readonly list: string;
  readonly items: readonly unknown[];
}

export interface SplitSnapshot {
  readonly head: SnapshotHead;
  readonly pieces: readonly SnapshotPiece[];
}

type Lists = Record<string, readonly unknown[]>;

/**
 * Splits the state machine's arrays named in `lists` into pieces of at most `maxItems` items. Returns undefined if
 * `maxItems` is 0 or no array is longer than that.
 */
export function splitSnapshot(
  snapshot: Snapshot,
  lists: readonly string[],
  maxItems: number,
): SplitSnapshot | undefined {
  if (maxItems <= 0) return undefined;
  const image = snapshot.machine as Lists;
  const heads: Lists = {};
  const pieces: SnapshotPiece[] = [];
  for (const list of lists) {
    const items = image[list]!;
    heads[list] = items.slice(0, maxItems);
    for (let start = maxItems; start < items.length; start += maxItems)
      pieces.push({ list, items: items.slice(start, start + maxItems) });
  }
  if (pieces.length === 0) return undefined;
  return { head: { ...snapshot, machine: { ...image, ...heads }, pieceCount: pieces.length }, pieces };
}

export function writePiece(disk: Disk, { head, pieces }: SplitSnapshot, position: number): void {
  writeSealed(disk, cellOfPiece(head, position), pieces[position]!);
}

/** Returns the whole snapshot. Throws a `DiskError` if a piece is missing or corrupt. */
export function joinPieces(
  disk: Disk,
  head: SnapshotHead,
  isIntact: (seal: number, expected: number) => boolean,
): Snapshot {
  if (head.pieceCount === undefined) return head;
  const { pieceCount, ...snapshot } = head;
  const image = snapshot.machine as Lists;
  const joined: Record<string, unknown[]> = {};
  for (let position = 0; position < pieceCount; position += 1) {
    const cell = cellOfPiece(head, position);
    const piece = readSealed<SnapshotPiece>(disk, cell, isIntact);
    if (piece === undefined) throw new DiskError('ECORRUPT', 'read', `cell '${cell}'`);
    const items = (joined[piece.list] ??= image[piece.list]!.slice());
    for (const item of piece.items) items.push(item);
  }
  return { ...snapshot, machine: { ...image, ...joined } };
}

/** Removes the pieces of all snapshots that end before a log index, complete or not. */
export function removePiecesBefore(disk: Disk, index: number): void {
  for (const name of disk.cellNames()) {
    if (name.startsWith(PIECE_PREFIX) && Number.parseInt(name.slice(PIECE_PREFIX.length), 10) < index)
      disk.cell(name).remove();
  }
}

function cellOfPiece({ lastIndex }: SnapshotHead, position: number): string {
  return `${PIECE_PREFIX}${lastIndex}/${position}`;
}
