/** Message framing for TCP. Each frame is a 32-bit length followed by an encoded value. */
import { encode, totalBytes } from '../encoding.ts';

const LENGTH_BYTES = 4;

export function frameOf(value: unknown): Uint8Array[] {
  const parts = encode(value);
  const length = Buffer.allocUnsafe(LENGTH_BYTES);
  length.writeUInt32LE(totalBytes(parts));
  return [length, ...parts];
}

/** Returns a function that splits incoming bytes into frames, and throws if a frame exceeds `maxBytes`. */
export function frameReader(maxBytes: number, onFrame: (frame: Buffer) => void): (bytes: Buffer) => void {
  let expectsLength = true;
  let wanted = LENGTH_BYTES;
  let parts: Buffer[] = [];
  return (bytes) => {
    let offset = 0;
    while (bytes.length - offset >= wanted) {
      const last = bytes.subarray(offset, (offset += wanted));
      const whole = parts.length === 0 ? last : Buffer.concat([...parts, last]);
      parts = [];
      wanted = expectsLength ? whole.readUInt32LE() : LENGTH_BYTES;
      if (wanted > maxBytes) throw new RangeError(`a frame is ${wanted} bytes long: expected at most ${maxBytes}`);
      expectsLength = !expectsLength;
      if (expectsLength) onFrame(whole);
    }
    if (offset < bytes.length) parts.push(bytes.subarray(offset));
    wanted -= bytes.length - offset;
  };
}
