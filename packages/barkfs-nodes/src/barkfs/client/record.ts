/**
 * A record format for use with `append`. Each record has an id and a checksum, so readers can skip padding, fragments
 * and duplicates (GFS §2.7.2). A record is `#<checksum>/<length>/<id>#` followed by its data.
 */
import { extendChecksum, joinPayloads, payloadText, type Payload } from '@barksim/authoring/protocols';

const ID = String.raw`[\w.-]{1,64}`;
const VALID_ID = new RegExp(`^${ID}$`);
const HEADER = String.raw`#([\da-f]{8})/(\d{1,10})/(${ID})#`;

/**
 * Encodes a record and returns the bytes to append. The id must be unique within the file.
 *
 * @example
 * import { encodeRecord } from 'barkfs/nodes';
 *
 * const record = encodeRecord('order-17', 'woof');
 */
export function encodeRecord(id: string, data: Payload): Payload {
  if (!VALID_ID.test(id))
    throw new RangeError(`invalid record id '${id}': expected 1 to 64 letters, digits, '_', '.' or '-'`);
  return joinPayloads([`#${checksumOf(id, data)}/${data.length}/${id}#`, data]);
}

export interface FoundRecord {
  readonly id: string;
  /** Position of the header. */
  readonly offset: number;
  readonly data: Payload;
}

/**
 * Returns the intact records in `bytes`, skipping duplicates. Records never span chunks, so you can read a large file
 * one chunk at a time, passing the same `seen` set to each call.
 *
 * @example
 * import { encodeRecord, readRecords } from 'barkfs/nodes';
 *
 * const [{ id, data }] = readRecords(encodeRecord('order-17', 'woof'));
 */
export function readRecords(bytes: Payload, seen = new Set<string>()): FoundRecord[] {
  const found: FoundRecord[] = [];
  const text = payloadText(bytes);
  const header = new RegExp(HEADER, 'g');
  for (let match = header.exec(text); match !== null; match = header.exec(text)) {
    const id = match[3]!;
    const end = header.lastIndex + Number(match[2]);
    const data = bytes.slice(header.lastIndex, end);
    const isIntact = checksumOf(id, data) === match[1];
    header.lastIndex = isIntact ? end : match.index + 1;
    if (!isIntact || seen.has(id)) continue;
    seen.add(id);
    found.push({ id, offset: match.index, data });
  }
  return found;
}

function checksumOf(id: string, data: Payload): string {
  return extendChecksum(extendChecksum(0, id), data).toString(16).padStart(8, '0');
}
