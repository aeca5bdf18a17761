/**
 * Copies a file to an HTTP/2 stream, for `respondWithFile` and `respondWithFD`. These classes replace the native
 * `FileHandle` and `StreamPipe`. Assumes that Node's callbacks only use the members below.
 */
import fs from 'node:fs';
import { promisify } from 'node:util';
import { errnoOf } from '../../errors/system-error.ts';
import { StreamHandle } from '../handles/stream-handle.ts';
import type { Http2StreamHandle } from './http2-stream-handle.ts';

const CHUNK_BYTES = 65_536;

export class FileSource extends StreamHandle {
  /** The offset to read from, or null to use the file's current position. */
  #position: number | null;
  #remainingBytes: number;

  /** A negative `offset` means the current position, and a negative `length` means the rest of the file. */
  constructor(descriptor: number, offset: number, length: number) {
    super();
    this.fd = descriptor;
    this.#position = offset < 0 ? null : offset;
    this.#remainingBytes = length < 0 ? Infinity : length;
  }

  /** Reads the next chunk. The callback receives an empty buffer at the end of the file or after an error. */
  readChunk(callback: (bytes: Buffer) => void): void {
    const chunk = Buffer.alloc(Math.min(CHUNK_BYTES, this.#remainingBytes));
    fs.read(this.fd, chunk, 0, chunk.length, this.#position, (error, length) => {
      if (error !== null) this.callOnRead(errnoOf(error.code!));
      const bytes = chunk.subarray(0, error === null ? length : 0);
      this.#remainingBytes -= bytes.length;
      if (this.#position !== null) this.#position += bytes.length;
      callback(bytes);
    });
  }

  transmit(): never {
    throw new Error('cannot write to a file that is being sent as a response');
  }

  close(): Promise<void> {
    return promisify(fs.close)(this.fd);
  }

  /** Does nothing, because the program owns the descriptor. */
  releaseFD(): void {}
}

export class FilePipe {
  /** Called when the copy ends. Node's `http2` assigns it. */
  onunpipe: (() => void) | null = null;
  readonly source: FileSource;
  readonly sink: Http2StreamHandle;

  constructor(source: FileSource, sink: Http2StreamHandle) {
    this.source = source;
    this.sink = sink;
  }

  start(): void {
    this.source.readChunk((bytes) => {
      const oncomplete = (status: number): void => (status === 0 ? this.start() : this.onunpipe?.());
      if (bytes.length === 0) this.sink.shutdown();
      if (bytes.length === 0 || this.sink.transmit(bytes, { oncomplete }) !== 'pending') this.onunpipe?.();
    });
  }
}
