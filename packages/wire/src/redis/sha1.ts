/** SHA-1 (RFC 3174), which Redis uses to identify scripts. Browsers have no synchronous implementation. */
import { encodeWord, readUnsigned, toHex } from '../bytes.ts';

const BLOCK_BYTES = 64;

const rotate = (word: number, bits: number): number => (word << bits) | (word >>> (32 - bits));

/** Returns the digest in hexadecimal. */
export function sha1(bytes: string): string {
  const paddedLength = Math.ceil((bytes.length + 9) / BLOCK_BYTES) * BLOCK_BYTES;
  const padded = `${bytes}\x80`.padEnd(paddedLength - 4, '\0') + encodeWord(8 * bytes.length);
  let state = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0];
  for (let start = 0; start < paddedLength; start += BLOCK_BYTES) {
    const words = Array.from({ length: 16 }, (_, at) => readUnsigned(padded, start + 4 * at, 4));
    let [a, b, c, d, e] = state as [number, number, number, number, number];
    for (let round = 0; round < 80; round += 1) {
      words[round] ??= rotate(words[round - 3]! ^ words[round - 8]! ^ words[round - 14]! ^ words[round - 16]!, 1);
      [a, b, c, d, e] = [(rotate(a, 5) + mix(round, b, c, d) + e + words[round]!) | 0, a, rotate(b, 30), c, d];
    }
    state = [a, b, c, d, e].map((word, at) => (word + state[at]!) | 0);
  }
  return toHex(state.map(encodeWord).join(''));
}

/** Returns f(t) + K(t) for the given round (section 5). */
function mix(round: number, b: number, c: number, d: number): number {
  if (round < 20) return ((b & c) | (~b & d)) + 0x5a827999;
  if (round < 40) return (b ^ c ^ d) + 0x6ed9eba1;
  if (round < 60) return ((b & c) | (b & d) | (c & d)) + 0x8f1bbcdc;
  return (b ^ c ^ d) + 0xca62c1d6;
}
