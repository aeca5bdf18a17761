/** Whole-file and directory operations on BarkFS. Data is streamed, so memory use doesn't depend on file size. */
import { randomUUID } from 'node:crypto';
import { posix } from 'node:path';
import type { BarkfsOptions, ChangeCondition, ListResult, ReadResult, StatResult } from 'barkfs/nodes';
import { payloadBytes } from 'barksim/protocols';
import { inParallel, mapInParallel } from '../in-parallel.ts';
import { ByteWindow } from './byte-window.ts';
import { HttpError, ignoring } from '../http-error.ts';
import type { RunOperation } from './operations.ts';
import { isReserved, OWN_DIRECTORY } from './paths.ts';
import { Turns } from '../turns.ts';

const MAX_PIECE_BYTES = 2 ** 20;
const PARALLEL_PIECES = 4;
const MAX_WRITE_BYTES_IN_FLIGHT = 8 * MAX_PIECE_BYTES;
const OWN_PATH = new RegExp(`^${OWN_DIRECTORY}\\b[^:]*`);
const PARALLEL_ENTRIES = 32;
/**
 * How long a listing waits for a file's size, as a fraction of the operation timeout. By default that is 10 s, enough
 * to elect a leader and get a lease.
 */
const SIZE_TIMEOUT_SHARE = 1 / 6;
/** A shorter timeout for the rest of a listing once one size lookup fails, so that the delays don't add up. */
const SHORT_SIZE_TIMEOUT_MICROS = 0.5e6;

type SizedEntry = StatResult & { readonly path: string };
export type FileEntry = Extract<SizedEntry, { kind: 'file' }>;
/** A file or directory. A file's size is undefined if no chunk server reported it, as masters don't track sizes. */
export type Entry = Exclude<SizedEntry, FileEntry> | (Omit<FileEntry, 'size'> & { readonly size: number | undefined });

export interface FileStart {
  readonly fileId: number;
  readonly data: Uint8Array;
  readonly isWhole: boolean;
}

export class FileSystem {
  readonly run: RunOperation;
  /** Per-path mutexes that keep this gateway's requests from racing between checking a path and replacing it. */
  readonly turns = new Turns();
  readonly #pieceBytes: number;
  readonly #sizeTimeoutMicros: number;
  readonly #uploads: string;
  readonly #writes = new ByteWindow(MAX_WRITE_BYTES_IN_FLIGHT);
  #prepared: Promise<void> | undefined;

  constructor(
    run: RunOperation,
    gateway: string,
    { chunkBytes, operationTimeoutMicros }: Pick<BarkfsOptions, 'chunkBytes' | 'operationTimeoutMicros'>,
  ) {
    this.#sizeTimeoutMicros = Math.ceil(operationTimeoutMicros * SIZE_TIMEOUT_SHARE);
    this.run = run;
    // Size the concurrent writes so that together they span at most two chunks. A write must not skip a chunk.
    this.#pieceBytes = Math.min(MAX_PIECE_BYTES, Math.floor(chunkBytes / PARALLEL_PIECES));
    this.#uploads = `${OWN_DIRECTORY}/${gateway}`;
  }

  async stat(path: string): Promise<SizedEntry> {
    return { ...(await this.run<StatResult>({ f: 'stat', path })), path };
  }

  /** Like `stat`, but omits the size. It only asks the master, so it works even if the file's replicas are lost. */
  async lookUp(path: string): Promise<Entry> {
    const result = await this.run<StatResult>({ f: 'stat', path, withoutSize: true });
    return result.kind === 'file' ? { ...result, path, size: undefined } : { ...result, path };
  }

  /** Like `lookUp`, but returns undefined if the path doesn't exist. */
  find(path: string): Promise<Entry | undefined> {
    return this.lookUp(path).catch(ignoring(404));
  }

  async kindOf(path: string): Promise<Entry['kind'] | undefined> {
    return (await this.find(path))?.kind;
  }

  /** Like `stat`, but omits the size if no chunk server reports it in time. */
  async describe(path: string, timeoutMicros = this.#sizeTimeoutMicros): Promise<Entry> {
    const result = await this.run<StatResult>({ f: 'stat', path, timeoutMicros }).catch(ignoring(500, 503));
    return result === undefined ? this.lookUp(path) : { ...result, path };
  }

  async list(path: string): Promise<Entry[]> {
    const paths = (await this.#pathsIn(path)).filter((child) => !isReserved(child));
    let timeoutMicros = this.#sizeTimeoutMicros;
    const entries = await mapInParallel(paths, PARALLEL_ENTRIES, async (child) => {
      const entry = await this.describe(child, timeoutMicros).catch(ignoring(404));
      if (entry?.kind === 'file' && entry.size === undefined) timeoutMicros = SHORT_SIZE_TIMEOUT_MICROS;
      return entry;
    });
    return entries.filter((entry) => entry !== undefined);
  }

  /** Reads up to `#pieceBytes` from the start of a file in a single operation. Returns undefined for a directory. */
  async readStart(path: string): Promise<FileStart | undefined> {
    const read = this.run<ReadResult>({ f: 'read', path, offset: 0, length: this.#pieceBytes });
    const result = await read.catch(ignoring(405));
    return (
      result && {
        fileId: result.fileId,
        data: payloadBytes(result.data),
        isWhole: result.data.length < this.#pieceBytes,
      }
    );
  }

  /** Yields the bytes in the range `[from, to)`. Throws if the file is replaced while it is being read. */
  read({ path, fileId }: FileEntry, from: number, to: number): AsyncGenerator<Uint8Array> {
    return inParallel(rangesOf(from, to, this.#pieceBytes), PARALLEL_PIECES, async ({ offset, length }) => {
      const result = await this.run<ReadResult>({ f: 'read', path, offset, length });
      if (result.fileId === fileId && result.data.length === length) return payloadBytes(result.data);
      throw new HttpError(503, `${path} changed during the download. Try again`);
    });
  }

  /** Creates a file and streams `source` into it. */
  async write(path: string, source: AsyncIterable<Buffer>): Promise<void> {
    await this.run({ f: 'create', path });
    await mapInParallel(piecesOf(source, this.#pieceBytes), PARALLEL_PIECES, (piece) =>
      this.#writes.use(piece.data.length, () => this.run({ f: 'write', path, ...piece })),
    );
  }

  /**
   * Calls `work` with a temporary path, which it must write and then rename to `to`, so that readers never see a
   * partial result. On failure, deletes the temporary path and rewrites the error message to refer to `to`.
   */
  async withTemporary(to: string, work: (path: string) => Promise<unknown>): Promise<void> {
    const path = `${this.#uploads}/${randomUUID().slice(-12)}`;
    try {
      await (this.#prepared ??= this.#prepareUploads());
      await work(path);
    } catch (error) {
      // If this fails too, the gateway removes the file after it restarts.
      if (this.#prepared !== undefined) await this.remove(path).catch(() => undefined);
      if (!(error instanceof HttpError)) throw error;
      throw new HttpError(
        error.status,
        error.message.replace(OWN_PATH, () => to),
        error.headers,
      );
    }
  }

  /** Removes a file, or a directory with its contents. */
  async remove(path: string, condition: ChangeCondition = {}): Promise<void> {
    if (await this.run({ f: 'delete', path, ...condition }).catch(ignoring(409))) return;
    await this.#removeContents(path);
    await this.run({ f: 'delete', path });
  }

  async #removeContents(path: string): Promise<void> {
    await mapInParallel(await this.#pathsIn(path), PARALLEL_ENTRIES, (child) =>
      this.remove(child).catch(ignoring(404)),
    );
  }

  async #prepareUploads(): Promise<void> {
    try {
      for (const path of [OWN_DIRECTORY, this.#uploads]) await this.run({ f: 'mkdir', path }).catch(ignoring(405));
      await this.#removeContents(this.#uploads);
    } catch (error) {
      this.#prepared = undefined;
      throw error;
    }
  }

  async #pathsIn(path: string): Promise<string[]> {
    const { names } = await this.run<ListResult>({ f: 'list', path });
    return names.map((name) => posix.join(path, name));
  }
}

function* rangesOf(from: number, to: number, pieceBytes: number): Generator<{ offset: number; length: number }> {
  for (let offset = from; offset < to;) {
    const length = Math.min(pieceBytes - (offset % pieceBytes), to - offset);
    yield { offset, length };
    offset += length;
  }
}

async function* piecesOf(
  source: AsyncIterable<Buffer>,
  pieceBytes: number,
): AsyncGenerator<{ offset: number; data: Buffer }> {
  let parts: Buffer[] = [];
  let offset = 0;
  let buffered = 0;
  for await (const part of source) {
    parts.push(part);
    buffered += part.length;
    for (; buffered >= pieceBytes; offset += pieceBytes) {
      const data = Buffer.concat(parts, pieceBytes);
      buffered -= pieceBytes;
      parts = [part.subarray(part.length - buffered)];
      yield { offset, data };
    }
  }
  if (buffered > 0) yield { offset, data: Buffer.concat(parts) };
}
