/** Steps through an operation's pieces (one per chunk) and assembles the data that was read. */
import { joinPayloads, type Payload } from '@barksim/authoring/protocols';
import { overlayBytes, zeroBytes } from '../bytes.ts';
import type { FileId } from '../metadata/operations.ts';
import type { ActiveOperation } from './file-client-state.ts';

export function nextPiece(active: ActiveOperation): void {
  active.position += 1;
  active.failures = 0;
  active.failedVersion = 0;
  active.location = null;
  active.partialRead = null;
}

/**
 * Adds the data of one chunk to the result. If the replica is shorter than the chunk, fills the rest with zeros, except
 * at the end of the file.
 */
export function addReadData(active: ActiveOperation, data: Payload, isLastChunk: boolean): void {
  const lengths = active.pieces.map((piece) => piece.length);
  const start = lengths.slice(0, active.position).reduce((sum, length) => sum + length, 0);
  const padding = isLastChunk ? '' : zeroBytes(lengths[active.position]! - data.length);
  active.readData = overlayBytes(active.readData, start, joinPayloads([data, padding]));
  nextPiece(active);
}

/**
 * Whether the path now refers to a different file than when the operation began. While the operation is at position 0,
 * this also stores the file's id for later calls to compare with.
 */
export function isOtherFile(active: ActiveOperation, fileId: FileId): boolean {
  if (active.position === 0) active.fileId = active.file?.fileId ?? fileId;
  return active.fileId !== fileId;
}

export function discardPieces(active: ActiveOperation): void {
  active.position = 0;
  active.file = null;
  active.partialRead = null;
  active.readData = '';
  active.readPieces = [];
  active.mutationPieces = [];
}
