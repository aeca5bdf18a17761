/** Generates test data that identifies its writer. */
import { encodeRecord, type Bytes } from '@barksim/barkfs-nodes/barkfs';
import { payloadText } from '@barksim/authoring/protocols';

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
/** The size of a record header, excluding the id and length fields. */
const FIXED_HEADER_BYTES = encodeRecord('x', '').length - 2;

/** Returns a record of `length` bytes, or longer if its header does not fit. Its id starts with `maker.number`. */
export function makeRecord(maker: number, number: number, length: number): Bytes {
  const id = `${maker}.${number}`;
  const room = length - FIXED_HEADER_BYTES;
  const dataLength = Math.max(0, room - id.length - String(length).length);
  const start = (maker * 7 + number * 11) % LETTERS.length;
  const data = LETTERS.repeat(Math.ceil((start + dataLength) / LETTERS.length)).slice(start, start + dataLength);
  return payloadText(encodeRecord(id.padEnd(room - dataLength - String(dataLength).length, '_'), data));
}
