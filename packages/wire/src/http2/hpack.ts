/**
 * HPACK header encoding (RFC 7541). The decoder supports the full format. The encoder never compresses, so that headers
 * stay readable in traces and credentials can be masked in reports.
 */
import { ERROR, ProtocolViolation } from './frames.ts';

/** A header field. The name and value are binary strings. */
export interface Field {
  readonly name: string;
  readonly value: string;
  /** Whether intermediaries must never add the field to their compression tables. */
  readonly isSensitive?: boolean;
}

/** The static table from appendix A. */
const STATIC_TABLE: readonly Field[] = `
  :authority :method=GET :method=POST :path=/ :path=/index.html :scheme=http :scheme=https :status=200 :status=204
  :status=206 :status=304 :status=400 :status=404 :status=500 accept-charset accept-encoding=gzip, deflate
  accept-language accept-ranges accept access-control-allow-origin age allow authorization cache-control
  content-disposition content-encoding content-language content-length content-location content-range content-type
  cookie date etag expect expires from host if-match if-modified-since if-none-match if-range if-unmodified-since
  last-modified link location max-forwards proxy-authenticate proxy-authorization range referer refresh retry-after
  server set-cookie strict-transport-security transfer-encoding user-agent vary via www-authenticate`
  .trim()
  .split(/(?<!,)\s+/)
  .map((entry) => entry.split('='))
  .map(([name, value = '']) => ({ name: name!, value }));

/** Each byte's Huffman code length, in base 36 (appendix B). The code is canonical, so the lengths fully define it. */
const CODE_LENGTHS =
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6cad67777777777777777777777878djde6' +
  'f56565666577666567655677777fbedskmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn' +
  'qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrq';

/** Maps Huffman codes to characters. Each key has an extra leading 1 bit, which preserves the code's length. */
function listHuffmanCodes(): Map<number, string> {
  const characters = new Map<number, string>();
  for (let length = 1, code = 2; length <= 30; length += 1, code *= 2) {
    for (let byte = 0; byte < 256; byte += 1)
      if (CODE_LENGTHS[byte] === length.toString(36)) characters.set(code++, String.fromCharCode(byte));
  }
  return characters;
}

let huffmanCodes: ReadonlyMap<number, string> | undefined;

function decodeHuffman(bytes: string): string {
  huffmanCodes ??= listHuffmanCodes();
  let text = '';
  let code = 1;
  for (let at = 0; at < bytes.length; at += 1) {
    const byte = bytes.charCodeAt(at);
    for (let bit = 7; bit >= 0; bit -= 1) {
      code = 2 * code + ((byte >> bit) & 1);
      const character = huffmanCodes.get(code);
      if (character === undefined) continue;
      text += character;
      code = 1;
    }
  }
  // The last byte may be padded with up to seven 1 bits.
  if (code > 255 || (code & (code + 1)) !== 0) throw invalid('Huffman code');
  return text;
}

function invalid(what: string): ProtocolViolation {
  return new ProtocolViolation(`invalid ${what} in a header block`, ERROR.compression);
}

/** Returns the size of the fields as it counts toward table and header limits (section 4.1). */
export function sizeOf(fields: readonly Field[]): number {
  return fields.reduce((sum, { name, value }) => sum + name.length + value.length + 32, 0);
}

function encodeString(text: string): string {
  if (text.length < 127) return String.fromCharCode(text.length) + text;
  let length = '\x7f';
  let rest = text.length - 127;
  for (; rest >= 128; rest >>= 7) length += String.fromCharCode(128 + (rest & 127));
  return length + String.fromCharCode(rest) + text;
}

/** Whether a field must never be indexed. As in nghttp2, this protects credentials from guessing attacks. */
function isNeverIndexed({ name, value, isSensitive }: Field): boolean {
  return isSensitive === true || name === 'authorization' || (name === 'cookie' && value.length < 20);
}

export function encodeFields(fields: readonly Field[]): string {
  const literals = fields.map(
    (field) => (isNeverIndexed(field) ? '\x10' : '\0') + encodeString(field.name) + encodeString(field.value),
  );
  return literals.join('');
}

/** Decodes one connection's header blocks, which must be passed in order. */
export class FieldDecoder {
  /** The dynamic table, newest entry first. */
  readonly #table: Field[] = [];
  #maxTableSize = 4_096;
  #block = '';
  #position = 0;

  /** Yields the fields in a block. Throws ProtocolViolation at the first invalid one. */
  *decode(block: string): Generator<Field> {
    this.#block = block;
    this.#position = 0;
    while (this.#position < block.length) {
      const kind = block.charCodeAt(this.#position);
      if (kind >= 128) {
        yield this.#lookUp(this.#readInteger(7));
      } else if (kind >= 64) {
        const field = this.#readLiteral(6);
        this.#table.unshift(field);
        this.#evict();
        yield field;
      } else if (kind >= 32) {
        this.#maxTableSize = this.#readInteger(5);
        this.#evict();
      } else {
        yield { ...this.#readLiteral(4), isSensitive: kind >= 16 };
      }
    }
  }

  #evict(): void {
    while (sizeOf(this.#table) > this.#maxTableSize) this.#table.pop();
  }

  #lookUp(index: number): Field {
    const field = STATIC_TABLE[index - 1] ?? this.#table[index - 1 - STATIC_TABLE.length];
    if (field === undefined) throw invalid('index');
    return field;
  }

  #readLiteral(indexBits: number): Field {
    const index = this.#readInteger(indexBits);
    return { name: index === 0 ? this.#readString() : this.#lookUp(index).name, value: this.#readString() };
  }

  #readString(): string {
    const isCompressed = this.#block.charCodeAt(this.#position) >= 128;
    const length = this.#readInteger(7);
    const bytes = this.#block.slice(this.#position, (this.#position += length));
    if (bytes.length !== length) throw invalid('length');
    return isCompressed ? decodeHuffman(bytes) : bytes;
  }

  #readInteger(prefixBits: number): number {
    const limit = (1 << prefixBits) - 1;
    let value = this.#readByte() & limit;
    for (let factor = 1, hasMore = value === limit; hasMore; factor *= 128) {
      const byte = this.#readByte();
      value += (byte & 127) * factor;
      hasMore = byte >= 128;
    }
    return value;
  }

  #readByte(): number {
    if (this.#position >= this.#block.length) throw invalid('end');
    return this.#block.charCodeAt(this.#position++);
  }
}
