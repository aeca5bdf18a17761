/** Whole files and trees, made of the operations of BarkFS. Data moves in pieces, so memory does not grow with a file. */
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
/** The part of the timeout of operations for which a listing waits for a size: 10 s, enough for an election and a lease. */
const SIZE_TIMEOUT_SHARE = 1 / 6;
/** The timeout once a size of the listing is unknown, so that many damaged files do not add up. */
const SHORT_SIZE_TIMEOUT_MICROS = 0.5e6;

type SizedEntry = StatResult & { readonly path: string };
export type FileEntry = Extract<SizedEntry, { kind: 'file' }>;
/** Only chunk servers know the size of a file. */
export type Entry = Exclude<SizedEntry, FileEntry> | (Omit<FileEntry, 'size'> & { readonly size: number | undefined });

export interface FileStart {
  readonly fileId: number;
  readonly data: Uint8Array;
  readonly isWhole: boolean;
}

export class FileSystem {
  readonly run: RunOperation;
  /** Orders the requests of this gateway that check a path and then replace it. */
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
    // The pieces in flight span at most two chunks, because a write must not skip one.
    this.#pieceBytes = Math.min(MAX_PIECE_BYTES, Math.floor(chunkBytes / PARALLEL_PIECES));
    this.#uploads = `${OWN_DIRECTORY}/${gateway}`;
  }

  async stat(path: string): Promise<SizedEntry> {
    return { ...(await this.run<StatResult>({ f: 'stat', path })), path };
  }

  /** Like `stat`, but without the size. It needs no chunk server, so it also works for a file whose replicas are lost. */
  async lookUp(path: string): Promise<Entry> {
    const result = await this.run<StatResult>({ f: 'stat', path, withoutSize: true });
    return result.kind === 'file' ? { ...result, path, size: undefined } : { ...result, path };
  }

  /** Like `lookUp`, but the path may not exist. */
  find(path: string): Promise<Entry | undefined> {
    return this.lookUp(path).catch(ignoring(404));
  }

  async kindOf(path: string): Promise<Entry['kind'] | undefined> {
    return (await this.find(path))?.kind;
  }

  /** Like `stat`, but leaves out a size that no chunk server tells in time. */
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

  /** Returns the first piece of a file, with one operation. Returns undefined for a directory. */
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

  /** Yields the bytes `from..to`. Throws if the file is replaced meanwhile. */
  read({ path, fileId }: FileEntry, from: number, to: number): AsyncGenerator<Uint8Array> {
    return inParallel(rangesOf(from, to, this.#pieceBytes), PARALLEL_PIECES, async ({ offset, length }) => {
      const result = await this.run<ReadResult>({ f: 'read', path, offset, length });
      if (result.fileId === fileId && result.data.length === length) return payloadBytes(result.data);
      throw new HttpError(503, `${path} has changed during the download. Try again`);
    });
  }

  /** Creates a file. */
  async write(path: string, source: AsyncIterable<Buffer>): Promise<void> {
    await this.run({ f: 'create', path });
    await mapInParallel(piecesOf(source, this.#pieceBytes), PARALLEL_PIECES, (piece) =>
      this.#writes.use(piece.data.length, () => this.run({ f: 'write', path, ...piece })),
    );
  }

  /**
   * Gives `work` a temporary path to fill and to rename to `to`, so readers never see a part of the result. After an
   * error, removes what is at this path. Errors name `to` instead.
   */
  async withTemporary(to: string, work: (path: string) => Promise<unknown>): Promise<void> {
    const path = `${this.#uploads}/${randomUUID().slice(-12)}`;
    try {
      await (this.#prepared ??= this.#prepareUploads());
      await work(path);
    } catch (error) {
      // If this fails too, the gateway removes the file after its next start.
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
  let [offset, buffered] = [0, 0];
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
