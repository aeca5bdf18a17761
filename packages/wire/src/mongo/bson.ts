/**
 * Converts between BSON (bsonspec.org) and Extended JSON, in which an ObjectId is `{ $oid: '…' }`. We avoid the `bson`
 * package because it would add 180 kB to every command and page, and it generates random numbers on import.
 */
import { decodeUtf8, encodeUtf8, fromHex, readInt32, toArray, toHex } from '../bytes.ts';

export type BsonValue = null | boolean | number | string | readonly BsonValue[] | BsonDocument;

export interface BsonDocument {
  readonly [name: string]: BsonValue | undefined;
}

const TYPE = {
  double: 1,
  string: 2,
  document: 3,
  array: 4,
  binary: 5,
  undefined: 6,
  objectId: 7,
  boolean: 8,
  date: 9,
  null: 10,
  regex: 11,
  code: 13,
  symbol: 14,
  int: 16,
  timestamp: 17,
  long: 18,
  decimal: 19,
  maxKey: 127,
  minKey: 255,
} as const;

/** Constants for IEEE 754 decimal128 with a binary coefficient. */
const DECIMAL = { coefficientBits: 113n, bias: 6176, infinity: 0x3c00n, nan: 0x3e00n };
const MAX_DATE_MILLIS = 8.64e15;

export function isDocument(value: BsonValue | undefined): value is BsonDocument {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function asDocument(value: BsonValue | undefined): BsonDocument {
  return isDocument(value) ? value : {};
}

export function asDocuments(value: BsonValue | undefined): BsonDocument[] {
  return Array.isArray(value) ? value.filter(isDocument) : [];
}

export function asText(value: BsonValue | undefined): string {
  return typeof value === 'string' ? value : '';
}

/** Converts a number or a `$numberLong` to a number. Returns 0 for anything else. */
export function asNumber(value: BsonValue | undefined): number {
  return typeof value === 'number' ? value : Number(asText(asDocument(value)['$numberLong']));
}

export function encodeInt32(value: number): string {
  return String.fromCharCode(value & 255, (value >> 8) & 255, (value >> 16) & 255, value >>> 24);
}

/** Reads BSON sequentially. All methods throw RangeError on invalid input. */
export class BsonReader {
  readonly #bytes: string;
  #at = 0;

  constructor(bytes: string) {
    this.#bytes = bytes;
  }

  get restBytes(): number {
    return this.#bytes.length - this.#at;
  }

  bytes(length: number): string {
    if (length < 0 || length > this.restBytes) throw new RangeError('incomplete BSON');
    return this.#bytes.slice(this.#at, (this.#at += length));
  }

  byte(): number {
    return this.bytes(1).charCodeAt(0);
  }

  int32(): number {
    return readInt32(this.bytes(4), 0);
  }

  /** Reads a null-terminated string. */
  name(): string {
    return this.#text(this.#bytes.indexOf('\0', this.#at) + 1 - this.#at);
  }

  document(): BsonDocument {
    const fields: [string, BsonValue][] = [];
    this.int32();
    for (let type = this.byte(); type !== 0; type = this.byte()) fields.push([this.name(), this.#value(type)]);
    return Object.fromEntries(fields);
  }

  #text(length = this.int32()): string {
    return decodeUtf8(this.bytes(length).slice(0, -1));
  }

  #int64(): bigint {
    return BigInt(this.int32() >>> 0) | (BigInt(this.int32()) << 32n);
  }

  #value(type: number): BsonValue {
    switch (type) {
      case TYPE.double: {
        const value = new DataView(toArray(this.bytes(8)).buffer).getFloat64(0, true);
        return Number.isFinite(value) ? value : { $numberDouble: String(value) };
      }
      case TYPE.string:
      case TYPE.symbol:
        return this.#text();
      case TYPE.document:
        return this.document();
      case TYPE.array:
        return Object.values(this.document()) as BsonValue[];
      case TYPE.binary: {
        const bytes = this.bytes(1 + this.int32());
        return { $binary: { base64: btoa(bytes.slice(1)), subType: toHex(bytes.slice(0, 1)) } };
      }
      case TYPE.undefined:
      case TYPE.null:
        return null;
      case TYPE.objectId:
        return { $oid: toHex(this.bytes(12)) };
      case TYPE.boolean:
        return this.byte() !== 0;
      case TYPE.date:
        return dateOf(this.#int64());
      case TYPE.regex:
        return { $regularExpression: { pattern: this.name(), options: this.name() } };
      case TYPE.code:
        return { $code: this.#text() };
      case TYPE.int:
        return this.int32();
      case TYPE.timestamp:
        return { $timestamp: { i: this.int32() >>> 0, t: this.int32() >>> 0 } };
      case TYPE.long:
        return { $numberLong: String(this.#int64()) };
      case TYPE.decimal:
        return { $numberDecimal: formatDecimal(BigInt.asUintN(64, this.#int64()) | (this.#int64() << 64n)) };
      case TYPE.maxKey:
        return { $maxKey: 1 };
      case TYPE.minKey:
        return { $minKey: 1 };
      default:
        throw new RangeError(`unknown BSON type ${type}`);
    }
  }
}

function dateOf(millis: bigint): BsonDocument {
  const isInRange = Math.abs(Number(millis)) <= MAX_DATE_MILLIS;
  return { $date: isInRange ? new Date(Number(millis)).toISOString() : { $numberLong: String(millis) } };
}

function formatDecimal(bits: bigint): string {
  const sign = bits < 0n ? '-' : '';
  const biased = BigInt.asUintN(14, bits >> DECIMAL.coefficientBits);
  if (biased >= DECIMAL.infinity) return biased >= DECIMAL.nan ? 'NaN' : `${sign}Infinity`;
  const digits = String(BigInt.asUintN(Number(DECIMAL.coefficientBits), bits));
  const exponent = Number(biased) - DECIMAL.bias;
  if (exponent === 0) return sign + digits;
  if (exponent > 0 || exponent < -40) return `${sign}${digits}E${exponent}`;
  const padded = digits.padStart(1 - exponent, '0');
  return `${sign}${padded.slice(0, exponent)}.${padded.slice(exponent)}`;
}

function parseDecimal(text: string): bigint {
  const sign = text.startsWith('-') ? 1n << 127n : 0n;
  if (text === 'NaN') return DECIMAL.nan << DECIMAL.coefficientBits;
  if (text.endsWith('Infinity')) return sign | (DECIMAL.infinity << DECIMAL.coefficientBits);
  const [, whole, fraction = '', exponent = 0] = /^[-+]?(\d+)(?:\.(\d*))?(?:e([-+]?\d+))?$/i.exec(text)!;
  const biased = BigInt(Number(exponent) - fraction.length + DECIMAL.bias);
  return sign | (biased << DECIMAL.coefficientBits) | BigInt(whole + fraction);
}

type Encoded = readonly [type: number, bytes: string];

/** Encoders for the types that JSON lacks, keyed by their Extended JSON field. They throw on invalid content. */
const ENCODERS = new Map<string, (content: any) => Encoded>([
  ['$oid', (hex) => [TYPE.objectId, fromHex(/^[\da-f]{24}$/i.exec(hex)![0])]],
  ['$date', (date) => [TYPE.date, encodeInteger(BigInt(date.$numberLong ?? new Date(date).getTime()), 8)]],
  ['$numberInt', (text) => [TYPE.int, encodeInteger(BigInt(text), 4)]],
  ['$numberLong', (text) => [TYPE.long, encodeInteger(BigInt(text), 8)]],
  ['$numberDouble', (text) => encodeDouble(Number(text))],
  ['$numberDecimal', (text) => [TYPE.decimal, encodeInteger(parseDecimal(text), 16)]],
  ['$binary', ({ base64, subType }) => encodeBinary(atob(base64), Number.parseInt(subType, 16))],
  ['$uuid', (text) => encodeBinary(fromHex(text.replaceAll('-', '')), 4)],
  ['$regularExpression', ({ pattern, options }) => [TYPE.regex, encodeUtf8(`${pattern}\0${options}\0`)]],
  ['$timestamp', ({ t, i }) => [TYPE.timestamp, encodeInt32(i) + encodeInt32(t)]],
  ['$code', (text) => [TYPE.code, encodeText(text)]],
  ['$maxKey', () => [TYPE.maxKey, '']],
  ['$minKey', () => [TYPE.minKey, '']],
]);

/** Encodes a document, skipping undefined fields. Throws RangeError on invalid Extended JSON, like a short `$oid`. */
export function encodeDocument(document: BsonDocument | readonly BsonValue[]): string {
  let fields = '';
  for (const [name, value] of Object.entries(document)) {
    if (value === undefined) continue;
    const [type, bytes] = encodeValue(value);
    fields += `${String.fromCharCode(type)}${encodeUtf8(name)}\0${bytes}`;
  }
  return `${encodeInt32(fields.length + 5)}${fields}\0`;
}

function encodeValue(value: BsonValue): Encoded {
  if (value === null) return [TYPE.null, ''];
  if (typeof value === 'boolean') return [TYPE.boolean, value ? '\x01' : '\0'];
  if (typeof value === 'string') return [TYPE.string, encodeText(value)];
  if (typeof value === 'number') return value === (value | 0) ? [TYPE.int, encodeInt32(value)] : encodeDouble(value);
  if (!isDocument(value)) return [TYPE.array, encodeDocument(value)];
  const [name = ''] = Object.keys(value);
  if (!ENCODERS.has(name)) return [TYPE.document, encodeDocument(value)];
  try {
    return ENCODERS.get(name)!(value[name]);
  } catch {
    throw new RangeError(`invalid value ${JSON.stringify(value)}`);
  }
}

function encodeInteger(value: bigint, length: number): string {
  return String.fromCharCode(...Array.from({ length }, (_, at) => Number((value >> BigInt(8 * at)) & 255n)));
}

function encodeDouble(value: number): Encoded {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, value, true);
  return [TYPE.double, String.fromCharCode(...bytes)];
}

function encodeText(text: string): string {
  const bytes = encodeUtf8(text);
  return `${encodeInt32(bytes.length + 1)}${bytes}\0`;
}

function encodeBinary(bytes: string, subtype: number): Encoded {
  return [TYPE.binary, encodeInt32(bytes.length) + String.fromCharCode(subtype) + bytes];
}

/** Converts a string, number, boolean, ObjectId or date to a string. Returns undefined for other values. */
export function scalarText(value: BsonValue | undefined): string | undefined {
  if (typeof value !== 'object') return value?.toString();
  const [[name, content] = ['']] = Object.entries(asDocument(value));
  return ENCODERS.has(name) && typeof content === 'string' ? content : undefined;
}

/** Decodes a `$binary` value, and also formats it if it is a UUID. Returns undefined for other documents. */
export function readBinary({ $binary }: BsonDocument): { bytes: string; uuid?: string } | undefined {
  const { base64, subType } = asDocument($binary);
  // Validate the content, because an ordinary document could also have a `$binary` field.
  if (typeof base64 !== 'string' || base64.length % 4 !== 0 || !/^[A-Za-z\d+/]*={0,2}$/.test(base64)) return undefined;
  const bytes = atob(base64);
  if (subType !== '04' || bytes.length !== 16) return { bytes };
  return { bytes, uuid: toHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-') };
}
