/** Converts MySQL values to strings, including the binary parameters and rows that prepared statements use. */
import { decodeUtf8, toArray, toHex } from '../bytes.ts';
import { FieldReader } from './packets.ts';

export interface ValueType {
  readonly code: number;
  readonly isUnsigned: boolean;
}

const TYPE = { float: 4, double: 5, null: 6, timestamp: 7, date: 10, time: 11, dateTime: 12 };
/** The sizes of TINYINT, SMALLINT, INT, BIGINT, MEDIUMINT and YEAR, keyed by type code. */
const INTEGER_BYTES: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
const FLOAT_DIGITS = 6;
// oxlint-disable-next-line no-control-regex -- Matching control characters is the point.
const NOT_TEXT = /[\0-\x08\x0e-\x1f\ufffd]/;

/** Decodes a value as UTF-8. Binary data is formatted in hex instead, like a PostgreSQL `bytea`. */
export function textOf(bytes: string): string {
  const text = decodeUtf8(bytes);
  return NOT_TEXT.test(text) ? `\\x${toHex(bytes)}` : text;
}

export function hasBit(bitmap: string, position: number): boolean {
  return (bitmap.charCodeAt(position >> 3) & (1 << (position & 7))) !== 0;
}

export function readBinaryValue(fields: FieldReader, { code, isUnsigned }: ValueType): string | null {
  const length = INTEGER_BYTES[code];
  if (length !== undefined) {
    const value = viewOf(fields.bytes(length)).getBigUint64(0, true);
    return String(isUnsigned ? value : BigInt.asIntN(8 * length, value));
  }
  switch (code) {
    case TYPE.null:
      return null;
    case TYPE.float:
      return String(Number(viewOf(fields.bytes(4)).getFloat32(0, true).toPrecision(FLOAT_DIGITS)));
    case TYPE.double:
      return String(viewOf(fields.bytes(8)).getFloat64(0, true));
    case TYPE.date:
      return readDate(new FieldReader(fields.lengthEncodedBytes()));
    case TYPE.timestamp:
    case TYPE.dateTime: {
      const parts = new FieldReader(fields.lengthEncodedBytes());
      return `${readDate(parts)} ${readTime(parts, 0)}`;
    }
    case TYPE.time: {
      const parts = new FieldReader(fields.lengthEncodedBytes());
      const sign = parts.integer(1) === 1 ? '-' : '';
      return sign + readTime(parts, parts.integer(4));
    }
    default:
      return textOf(fields.lengthEncodedBytes());
  }
}

function viewOf(bytes: string): DataView {
  return new DataView(toArray(bytes.padEnd(8, '\0')).buffer);
}

function readDate(parts: FieldReader): string {
  return `${pad(parts.integer(2), 4)}-${pad(parts.integer(1))}-${pad(parts.integer(1))}`;
}

function readTime(parts: FieldReader, days: number): string {
  const time = `${pad(24 * days + parts.integer(1))}:${pad(parts.integer(1))}:${pad(parts.integer(1))}`;
  const micros = parts.integer(4);
  return micros === 0 ? time : `${time}.${pad(micros, 6)}`;
}

function pad(value: number, digits = 2): string {
  return String(value).padStart(digits, '0');
}
