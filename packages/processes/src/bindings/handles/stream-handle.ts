/** The base class for byte stream handles, with the read and write methods that Node's stream code calls. */
import { bytesOf } from '../../bytes.ts';
import { binding } from '../../node-internals/private-parts.ts';
import { BaseHandle } from './base-handle.ts';

/** Node.js expects the result of the last read or write in `streamBaseState`, at these indexes. */
const INDEXES = ['kReadBytesOrError', 'kArrayBufferOffset', 'kBytesWritten', 'kLastWriteWasAsync'];
const streamBinding = binding('stream_wrap', 'streamBaseState', ...INDEXES);
const { streamBaseState, kReadBytesOrError, kArrayBufferOffset, kBytesWritten, kLastWriteWasAsync } = streamBinding;

/** An asynchronous request from Node's stream code. */
export interface PendingRequest {
  oncomplete(status: number, handle: unknown, request: unknown, ...rest: unknown[]): void;
}

/** 0 if the write completed, an errno if it failed, or `pending` if the request will complete later. */
export type WriteOutcome = number | 'pending';

export abstract class StreamHandle extends BaseHandle {
  // Node's stream code reads and writes these fields, which shadow the native accessors.
  onread: ((buffer: ArrayBuffer | undefined) => Uint8Array | undefined) | null = null;
  reading = false;
  bytesRead = 0;
  bytesWritten = 0;
  fd = -1;
  isStreamBase = false;
  _externalStream = undefined;

  /** If set, receives the data instead of `onread`. HTTP servers and HTTP/2 sessions use this. */
  consumer: ((bytes: Buffer) => void) | undefined = undefined;

  abstract transmit(bytes: Buffer, request: PendingRequest): WriteOutcome;

  passOnData(bytes: Buffer): void {
    this.bytesRead += bytes.length;
    if (this.consumer === undefined) this.callOnRead(bytes.length, new Uint8Array(bytes).buffer);
    else this.consumer(bytes);
  }

  callOnRead(bytesOrError: number, buffer?: ArrayBuffer): Uint8Array | undefined {
    streamBaseState[kReadBytesOrError] = bytesOrError;
    streamBaseState[kArrayBufferOffset] = 0;
    return this.onread?.(buffer);
  }

  writeBuffer(request: PendingRequest | null, bytes: Uint8Array): unknown {
    return this.#write(request, bytesOf(bytes));
  }

  writeUtf8String(request: PendingRequest | null, text: string): unknown {
    return this.#write(request, Buffer.from(text, 'utf8'));
  }

  writeAsciiString(request: PendingRequest | null, text: string): unknown {
    return this.#write(request, Buffer.from(text, 'latin1'));
  }

  writeLatin1String(request: PendingRequest | null, text: string): unknown {
    return this.#write(request, Buffer.from(text, 'latin1'));
  }

  writeUcs2String(request: PendingRequest | null, text: string): unknown {
    return this.#write(request, Buffer.from(text, 'utf16le'));
  }

  /** `chunks` contains only buffers if `areBuffers` is set. Otherwise, each chunk is followed by its encoding. */
  writev(request: PendingRequest | null, chunks: readonly any[], areBuffers: boolean): unknown {
    const buffers = areBuffers
      ? (chunks as Uint8Array[])
      : chunks.flatMap((chunk, at) => {
          if (at % 2 === 1) return [];
          return [typeof chunk === 'string' ? Buffer.from(chunk, chunks[at + 1] as BufferEncoding) : (chunk as Buffer)];
        });
    return this.#write(request, Buffer.concat(buffers));
  }

  /**
   * If Node.js passes a write request object as `given`, it reads `streamBaseState` to see whether the write is
   * pending. If it passes null, it expects such an object to be returned for a pending write.
   */
  #write(given: PendingRequest | null, bytes: Buffer): unknown {
    const request = given ?? ({ writeStatus: null } as unknown as PendingRequest);
    const outcome = this.transmit(bytes, request);
    streamBaseState[kBytesWritten] = bytes.length;
    streamBaseState[kLastWriteWasAsync] = outcome === 'pending' ? 1 : 0;
    if (outcome !== 'pending') return outcome;
    return given === null ? request : 0;
  }
}
