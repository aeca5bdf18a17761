/** The subset of DER encoding (X.690) needed for keys and signatures. */
import { toBytes } from './integers.ts';

export const INTEGER = 0x02;
export const BIT_STRING = 0x03;
export const OCTET_STRING = 0x04;
export const SEQUENCE = 0x30;

export function encode(tag: number, ...contents: readonly Uint8Array[]): Buffer {
  const content = Buffer.concat(contents);
  const length = toBytes(BigInt(content.length));
  const prefix = content.length < 0x80 ? [tag] : [tag, 0x80 + length.length];
  return Buffer.concat([Buffer.from(prefix), length, content]);
}

export function encodeInteger(value: bigint): Buffer {
  const bytes = toBytes(value);
  // The top bit is the sign, so prepend a zero byte if it's set.
  return encode(INTEGER, Buffer.alloc(bytes[0]! >> 7), bytes);
}

/** Returns where the content of the first element starts and ends. */
function locate(bytes: Buffer): [start: number, end: number] {
  const lengthBytes = bytes[1]! < 0x80 ? 0 : bytes[1]! - 0x80;
  const start = 2 + lengthBytes;
  return [start, start + (lengthBytes === 0 ? bytes[1]! : bytes.readUIntBE(2, lengthBytes))];
}

export function contentOf(element: Buffer): Buffer {
  return element.subarray(...locate(element));
}

export function partsOf(element: Buffer): Buffer[] {
  const parts: Buffer[] = [];
  for (let rest = contentOf(element); rest.length > 0; rest = rest.subarray(parts.at(-1)!.length))
    parts.push(rest.subarray(0, locate(rest)[1]));
  return parts;
}

/** Returns a nested element. Each number in `path` is a child index. */
export function partAt(element: Buffer, ...path: readonly number[]): Buffer {
  return path.reduce((outer, at) => partsOf(outer)[at]!, element);
}
