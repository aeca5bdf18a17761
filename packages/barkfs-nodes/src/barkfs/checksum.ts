/**
 * 32-bit checksums of fixed-size blocks (GFS §5.2). A CRC-32 (IEEE 802.3) can be updated for appended bytes without
 * reading the existing ones, so an append can't mask earlier corruption in the last block.
 */
import { extendChecksum, type Payload } from '@barksim/authoring/protocols';

/** Returns one checksum per block. `data` must start on a block boundary. */
export function blockChecksums(data: Payload, blockBytes: number): number[] {
  return extendedChecksums(0, 0, data, blockBytes);
}

/**
 * Returns the checksums of the blocks affected by appending `data`, without reading the existing data. `length` is the
 * existing data's size, and `last` is the checksum of its final partial block, or 0 if there is none.
 */
export function extendedChecksums(last: number, length: number, data: Payload, blockBytes: number): number[] {
  const checksums: number[] = [];
  let end = blockBytes - (length % blockBytes);
  for (let position = 0; position < data.length; end += blockBytes) {
    checksums.push(extendChecksum(position === 0 ? last : 0, data, position, Math.min(end, data.length)));
    position = end;
  }
  return checksums;
}

/** Verifies `data`, which must start on a block boundary, against one checksum per block. */
export function blocksAreIntact(data: Payload, checksums: readonly number[], blockBytes: number): boolean {
  const found = blockChecksums(data, blockBytes);
  return found.length === checksums.length && found.every((checksum, block) => checksum === checksums[block]);
}
