import { extendChecksum, payloadBytes } from '@barksim/sim-core';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { overlayBytes } from '../../src/barkfs/bytes.ts';
import { blockChecksums, blocksAreIntact, extendedChecksums } from '../../src/barkfs/checksum.ts';

const BLOCK = 8;
const bytes = (maxLength: number) =>
  fc.array(fc.integer({ min: 0, max: 255 }), { maxLength }).map((codes) => String.fromCharCode(...codes));

describe('checksums (§5.2)', () => {
  it('are standard CRC-32', () => {
    expect(extendChecksum(0, payloadBytes('123456789'))).toBe(0xcbf43926);
    expect(extendChecksum(0, '123456789')).toBe(0xcbf43926);
  });

  it('can be updated for appended bytes without reading the existing ones', async () => {
    await fc.assert(
      fc.property(bytes(40), bytes(40), (head, tail) => {
        const checksums = blockChecksums(head, BLOCK);
        const firstChanged = Math.floor(head.length / BLOCK);
        const changed = extendedChecksums(checksums[firstChanged] ?? 0, head.length, tail, BLOCK);
        checksums.splice(firstChanged, changed.length, ...changed);
        expect(checksums).toEqual(blockChecksums(head + tail, BLOCK));
      }),
    );
  });

  it('detect any changed byte, in its own block only', async () => {
    await fc.assert(
      fc.property(bytes(40), fc.nat(39), fc.integer({ min: 1, max: 255 }), (data, position, flip) => {
        fc.pre(position < data.length);
        const corrupt = overlayBytes(data, position, String.fromCharCode(data.charCodeAt(position) ^ flip));
        const checksums = blockChecksums(data, BLOCK);
        expect(blocksAreIntact(corrupt, checksums, BLOCK)).toBe(false);
        const nextBlock = Math.floor(position / BLOCK) + 1;
        expect(blocksAreIntact(corrupt.slice(nextBlock * BLOCK), checksums.slice(nextBlock), BLOCK)).toBe(true);
      }),
    );
  });

  it('detect missing data', () => {
    expect(blocksAreIntact('', blockChecksums('abc', BLOCK), BLOCK)).toBe(false);
  });

  it('still detect earlier corruption in the last block after an append', () => {
    const [checksum] = extendedChecksums(blockChecksums('abc', BLOCK)[0]!, 3, 'def', BLOCK);
    expect(blocksAreIntact('xbcdef', [checksum!], BLOCK)).toBe(false);
  });
});
