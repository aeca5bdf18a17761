/**
 * The encoding of header fields (HPACK, RFC 7541). The decoder is complete. The encoder compresses nothing, so that traces
 * show fields as text, and reports can mask credentials.
 */
import { ERROR, ProtocolViolation } from './frames.ts';

/** Names and values have one character per byte. */
export interface Field {
  readonly name: string;
  readonly value: string;
  /** Whether intermediaries must not compress it. */
  readonly isSensitive?: boolean;
}

/** Appendix A. */
const STATIC_TABLE: readonly Field[] = `
  :authority :method=GET :method=POST :path=/ :path=/index.html :scheme=http :scheme=https :status=200 :status=204
  :status=206 :status=304 :status=400 :status=404 :status=500 accept-charset accept-encoding=gzip, deflate accept-language
  accept-ranges accept access-control-allow-origin age allow authorization cache-control content-disposition
  content-encoding content-language content-length content-location content-range content-type cookie date etag expect
  expires from host if-match if-modified-since if-none-match if-range if-unmodified-since last-modified link location
  max-forwards proxy-authenticate proxy-authorization range referer refresh retry-after server set-cookie
  strict-transport-security transfer-encoding user-agent vary via www-authenticate`
  .trim()
  .split(/(?<!,)\s+/)
  .map((entry) => entry.split('='))
  .map(([name, value = '']) => ({ name: name!, value }));

/** The length of the Huffman code of each byte, in base 36 (appendix B). The code is canonical, so they define it. */
const CODE_LENGTHS =
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6cad67777777777777777777777878djde6f5656566657766656765' +
  '5677777fbedskmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmnqqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmlln' +
  'mmppooqnqrqqrrrrrsrrrrrq';

/** Returns the characters by their code, with a bit 1 before it. */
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
  let [text, code] = ['', 1];
  for (let at = 0; at < bytes.length; at += 1) {
    const byte = bytes.charCodeAt(at);
    for (let bit = 7; bit >= 0; bit -= 1) {
      code = 2 * code + ((byte >> bit) & 1);
      const character = huffmanCodes.get(code);
      if (character !== undefined) [text, code] = [text + character, 1];
    }
  }
  // At most seven bits 1 fill the last byte.
  if (code > 255 || (code & (code + 1)) !== 0) throw invalid('Huffman code');
  return text;
}

function invalid(what: string): ProtocolViolation {
  return new ProtocolViolation(`invalid ${what} in a header block`, ERROR.compression);
}

/** The size that limits count (section 4.1). */
export function sizeOf(fields: readonly Field[]): number {
  return fields.reduce((sum, { name, value }) => sum + name.length + value.length + 32, 0);
}

function encodeString(text: string): string {
  if (text.length < 127) return String.fromCharCode(text.length) + text;
  let [length, rest] = ['\x7f', text.length - 127];
  for (; rest >= 128; rest >>= 7) length += String.fromCharCode(128 + (rest & 127));
  return length + String.fromCharCode(rest) + text;
}

/** Like nghttp2, protects credentials that are easy to guess. */
function isNeverIndexed({ name, value, isSensitive }: Field): boolean {
  return isSensitive === true || name === 'authorization' || (name === 'cookie' && value.length < 20);
}

export function encodeFields(fields: readonly Field[]): string {
  const literals = fields.map(
    (field) => (isNeverIndexed(field) ? '\x10' : '\0') + encodeString(field.name) + encodeString(field.value),
  );
  return literals.join('');
}

/** Decodes the header blocks of one connection, in their order. */
export class FieldDecoder {
  /** Newest first. */
  readonly #table: Field[] = [];
  #maxTableSize = 4_096;
  #block = '';
  #position = 0;

  /** Throws ProtocolViolation at the first invalid field. */
  *decode(block: string): Generator<Field> {
    [this.#block, this.#position] = [block, 0];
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
