/** Whole files and trees, made of the operations of BarkFS. Data moves in pieces, so memory does not grow with a file. */
import { randomUUID } from 'node:crypto';
import { posix } from 'node:path';
import type { ListResult, ReadResult, StatResult } from 'barksim/barkfs';
import { payloadBytes } from 'barksim/nodes';
import { inParallel, mapInParallel } from '../in-parallel.ts';
import { ByteWindow } from './byte-window.ts';
import { HttpError, ignoring } from './http-error.ts';
import type { RunOperation } from './operations.ts';
import { isReserved, OWN_DIRECTORY } from './paths.ts';

const MAX_PIECE_BYTES = 2 ** 20;
const PARALLEL_PIECES = 4;
const MAX_WRITE_BYTES_IN_FLIGHT = 8 * MAX_PIECE_BYTES;
const PARALLEL_ENTRIES = 32;

export type Entry = StatResult & { readonly path: string };
export type FileEntry = Extract<Entry, { kind: 'file' }>;

export interface FileStart {
  readonly fileId: number;
  readonly data: Uint8Array;
  readonly isWhole: boolean;
}

export class FileSystem {
  readonly run: RunOperation;
  readonly #pieceBytes: number;
  readonly #uploads: string;
  readonly #writes = new ByteWindow(MAX_WRITE_BYTES_IN_FLIGHT);
  /** The last upload that waits to get each path. */
  readonly #renames = new Map<string, Promise<unknown>>();
  #prepared: Promise<void> | undefined;

  constructor(run: RunOperation, gateway: string, chunkBytes: number) {
    this.run = run;
    // The pieces in flight span at most two chunks, because a write must not skip one.
    this.#pieceBytes = Math.min(MAX_PIECE_BYTES, Math.floor(chunkBytes / PARALLEL_PIECES));
    this.#uploads = `${OWN_DIRECTORY}/${gateway}`;
  }

  async stat(path: string): Promise<Entry> {
    return { ...(await this.run<StatResult>({ f: 'stat', path })), path };
  }

  /** Like `stat`, but the path may not exist. */
  find(path: string): Promise<Entry | undefined> {
    return this.stat(path).catch(ignoring(404));
  }

  /** Unlike `find`, this needs no chunk server. A file whose replicas are lost can therefore be replaced. */
  async kindOf(path: string): Promise<Entry['kind'] | undefined> {
    const listed = this.run({ f: 'list', path }).catch(ignoring(409));
    return listed.then((names) => (names === undefined ? 'file' : 'directory'), ignoring(404));
  }

  async list(path: string): Promise<Entry[]> {
    const paths = (await this.#pathsIn(path)).filter((child) => !isReserved(child));
    const entries = await mapInParallel(paths, PARALLEL_ENTRIES, (child) => this.find(child));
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

  /**
   * Writes a temporary file and renames it, so readers never see a part of a file. `check` may refuse the rename. No other
   * upload of this gateway comes between the two.
   */
  async upload(source: AsyncIterable<Buffer>, to: string, check: () => Promise<void>): Promise<void> {
    await (this.#prepared ??= this.#prepareUploads());
    const path = `${this.#uploads}/${randomUUID().slice(-12)}`;
    try {
      await this.run({ f: 'create', path });
      await mapInParallel(piecesOf(source, this.#pieceBytes), PARALLEL_PIECES, (piece) =>
        this.#writes.use(piece.data.length, () => this.run({ f: 'write', path, ...piece })),
      );
      await this.#inTurn(to, () => check().then(() => this.run({ f: 'rename', path, to })));
    } catch (error) {
      // If this fails too, the gateway removes the file after its next start.
      await this.run({ f: 'delete', path }).catch(() => undefined);
      throw error;
    }
  }

  async #inTurn(path: string, work: () => Promise<unknown>): Promise<void> {
    const turn = this.#renames.get(path)?.then(work, work) ?? work();
    this.#renames.set(path, turn);
    await turn.finally(() => this.#renames.get(path) === turn && this.#renames.delete(path));
  }

  /** Removes a file, or a directory with its contents. */
  async remove(path: string): Promise<void> {
    if (await this.run({ f: 'delete', path }).catch(ignoring(409))) return;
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
