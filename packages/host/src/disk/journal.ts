/**
 * An append-only sequence of entries, stored in segment files. All of a node's logs and cells (named values) share one
 * journal, so their writes become durable in order and with a single `fdatasync`.
 *
 * Each entry consists of a prefix, a head that describes the change, and a body that holds the value. The head and body
 * have separate checksums, so a damaged body affects only that value. Positions are byte offsets from the first entry
 * ever written.
 *
 * The `synced` file records how much of the journal is known to be durable. A bad entry after that position is a torn
 * write and marks the end of the journal. A bad entry before it is corruption.
 */
import fs from 'node:fs';
import path from 'node:path';
import { crc32 } from 'node:zlib';
import { totalBytes } from '../encoding.ts';
import { SetupError } from '../setup-error.ts';
import { makeDirectory, READ_WRITE, readAt, syncDescriptor, syncPath, syncPathNow, writeAt } from './system-calls.ts';

/** An entry starts with four 32-bit numbers: `frontChecksum`, head length, body length and body checksum. */
const PREFIX_BYTES = 16;
const SEGMENT_NAME = /^\d{16}$/;

/** Where an entry is in the journal, along with its body's size and checksum. */
export interface Place {
  /** Position and size of the whole entry. */
  readonly position: number;
  readonly bytes: number;
  readonly bodyBytes: number;
  readonly checksum: number;
}

interface Segment {
  readonly start: number;
  end: number;
  readonly descriptor: number;
}

export class Journal<Head> {
  readonly #directory: string;
  readonly #segmentBytes: number;
  readonly #segments: Segment[] = [];
  readonly #mark: number;
  #syncedTo: number;

  constructor(directory: string, segmentBytes: number) {
    makeDirectory(directory);
    this.#directory = directory;
    this.#segmentBytes = segmentBytes;
    this.#mark = fs.openSync(path.join(directory, 'synced'), READ_WRITE, 0o600);
    const mark = readAt(this.#mark, 0, 12);
    this.#syncedTo =
      mark.length === 12 && mark.readUInt32LE(8) === crc32(mark.subarray(0, 8)) ? mark.readDoubleLE() : 0;
  }

  get end(): number {
    return this.#segments.at(-1)!.end;
  }

  get bytes(): number {
    return this.end - this.#segments[0]!.start;
  }

  /** The end of the oldest segment, or undefined if it is the only segment. */
  get oldestSegmentEnd(): number | undefined {
    return this.#segments[1]?.start;
  }

  /**
   * Reads all entries and truncates any torn write. Call this first. Throws SetupError if synced entries are
   * unreadable.
   */
  recover(onEntry: (head: Head, place: Place, wasSynced: boolean) => void): void {
    const names = fs.readdirSync(this.#directory).filter((name) => SEGMENT_NAME.test(name));
    const starts = names.length === 0 ? [0] : names.sort().map(Number);
    do this.#readSegment(this.#openSegment(starts.shift()!), onEntry);
    while (starts[0] === this.end);
    if (this.end < this.#syncedTo) {
      throw new SetupError(
        `the journal in ${this.#directory} is corrupt at byte ${this.end}: expected entries up to byte ` +
          `${this.#syncedTo}. Treat this disk as lost`,
      );
    }
    for (const start of starts) fs.unlinkSync(this.#fileOf(start));
    for (const { start, end, descriptor } of this.#segments.filter((segment) => segment.end >= this.#syncedTo)) {
      fs.ftruncateSync(descriptor, end - start);
      // Rewrite the tail: after a failed sync, cached pages might never reach the disk (Rebello et al., ATC 2020).
      const offset = Math.max(0, this.#syncedTo - start);
      writeAt(descriptor, offset, [readAt(descriptor, offset, end - start - offset)]);
      fs.fdatasyncSync(descriptor);
    }
    syncPathNow(this.#directory);
  }

  #readSegment(segment: Segment, onEntry: (head: Head, place: Place, wasSynced: boolean) => void): void {
    const { descriptor, start } = segment;
    const { size } = fs.fstatSync(descriptor);
    for (let offset = 0; offset + PREFIX_BYTES <= size; offset = segment.end - start) {
      const prefix = readAt(descriptor, offset, PREFIX_BYTES);
      const headBytes = prefix.readUInt32LE(4);
      const bodyBytes = prefix.readUInt32LE(8);
      const bytes = PREFIX_BYTES + headBytes + bodyBytes;
      if (headBytes === 0 || offset + bytes > size) return;
      const front = readAt(descriptor, offset, PREFIX_BYTES + headBytes);
      if (front.readUInt32LE() !== frontChecksum(front, segment.end)) return;
      const place = { position: segment.end, bytes, bodyBytes, checksum: prefix.readUInt32LE(12) };
      const wasSynced = place.position < this.#syncedTo;
      if (!wasSynced && this.read(place) === undefined) return;
      onEntry(JSON.parse(front.toString('utf8', PREFIX_BYTES)), place, wasSynced);
      segment.end += bytes;
    }
  }

  /** Appends an entry. A failed append has no effect, because the next one overwrites its bytes. */
  append(head: Head, body: readonly Uint8Array[] = []): Place {
    let segment = this.#segments.at(-1)!;
    if (segment.end - segment.start >= this.#segmentBytes) segment = this.#openSegment(segment.end);
    const text = JSON.stringify(head);
    const bodyBytes = totalBytes(body);
    const checksum = checksumOf(body);
    const front = Buffer.allocUnsafe(PREFIX_BYTES + Buffer.byteLength(text));
    front.writeUInt32LE(front.write(text, PREFIX_BYTES), 4);
    front.writeUInt32LE(bodyBytes, 8);
    front.writeUInt32LE(checksum, 12);
    front.writeUInt32LE(frontChecksum(front, segment.end));
    writeAt(segment.descriptor, segment.end - segment.start, [front, ...body]);
    const place = { position: segment.end, bytes: front.length + bodyBytes, bodyBytes, checksum };
    segment.end += place.bytes;
    return place;
  }

  /**
   * Copies an entry's body to the end of the journal. A corrupt body is replaced with an empty one, because recovery
   * could mistake a corrupt copy for a torn write and discard all later entries.
   */
  copy(head: Head, place: Place): Place {
    const body = this.read(place);
    return this.append(head, body === undefined ? [] : [body]);
  }

  /** Returns the body, or undefined if it is corrupt. */
  read({ position, bytes, bodyBytes, checksum }: Place): Buffer | undefined {
    const { descriptor, start } = this.#segments.findLast((segment) => segment.start <= position)!;
    const body = readAt(descriptor, position - start + bytes - bodyBytes, bodyBytes);
    return checksumOf([body]) === checksum ? body : undefined;
  }

  async sync(): Promise<void> {
    const changed = this.#unsyncedSegments();
    const syncs = changed.map(({ descriptor }) => syncDescriptor(descriptor));
    if (changed.some(({ start }) => start >= this.#syncedTo)) syncs.push(syncPath(this.#directory));
    await Promise.all(syncs);
  }

  syncNow(): void {
    for (const { descriptor } of this.#unsyncedSegments()) fs.fdatasyncSync(descriptor);
    syncPathNow(this.#directory);
  }

  /**
   * Records that the journal is durable up to `position`. This needs no fsync, since a stale position is still valid.
   */
  markSynced(position: number): void {
    this.#syncedTo = position;
    const mark = Buffer.allocUnsafe(12);
    mark.writeDoubleLE(position);
    mark.writeUInt32LE(crc32(mark.subarray(0, 8)), 8);
    writeAt(this.#mark, 0, [mark]);
  }

  /**
   * Starts a new segment so that the current one can be deleted. Syncs the directory so that a crash can't lose the new
   * file after the old one is gone.
   */
  startSegment(): void {
    if (this.#segments.at(-1)!.start === this.end) return;
    this.#openSegment(this.end);
    syncPathNow(this.#directory);
  }

  /** Deletes the oldest segment. Wait for this to finish before calling it again, or a crash could leave a gap. */
  async removeOldestSegment(): Promise<void> {
    const { descriptor, start } = this.#segments.shift()!;
    fs.closeSync(descriptor);
    await fs.promises.unlink(this.#fileOf(start));
    await syncPath(this.#directory);
  }

  close(): void {
    for (const { descriptor } of this.#segments) fs.closeSync(descriptor);
    fs.closeSync(this.#mark);
  }

  #unsyncedSegments(): Segment[] {
    return this.#segments.filter(({ end }) => end > this.#syncedTo);
  }

  #openSegment(start: number): Segment {
    const segment = { start, end: start, descriptor: fs.openSync(this.#fileOf(start), READ_WRITE, 0o600) };
    this.#segments.push(segment);
    return segment;
  }

  #fileOf(start: number): string {
    return path.join(this.#directory, String(start).padStart(16, '0'));
  }
}

/** Checksums everything before an entry's body. Includes the position, so a misplaced entry fails the check. */
function frontChecksum(front: Buffer, position: number): number {
  return crc32(front.subarray(4), position >>> 0);
}

function checksumOf(parts: readonly Uint8Array[]): number {
  // Skip empty parts, because zlib resets the checksum to 0 if a buffer has no backing memory.
  return parts.reduce((checksum, part) => (part.length === 0 ? checksum : crc32(part, checksum)), 0);
}
