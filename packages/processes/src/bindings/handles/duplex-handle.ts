/**
 * Replaces the native `JSStream`, the handle for a socket that wraps an arbitrary `Duplex`. Assumes that Node's
 * `JSStreamSocket` only uses the callbacks and methods below.
 */
import { errnoOf } from '../../errors/system-error.ts';
import { StreamHandle, type PendingRequest, type WriteOutcome } from './stream-handle.ts';

export class DuplexHandle extends StreamHandle {
  declare onreadstart: () => number;
  declare onreadstop: () => number;
  declare onshutdown: (request: PendingRequest) => number;
  declare onwrite: (request: PendingRequest, chunks: readonly Buffer[]) => number;

  readStart(): number {
    return this.onreadstart();
  }

  readStop(): number {
    return this.onreadstop();
  }

  shutdown(request: PendingRequest): number {
    return this.onshutdown(request);
  }

  transmit(bytes: Buffer, request: PendingRequest): WriteOutcome {
    this.bytesWritten += bytes.length;
    this.onwrite(request, [bytes]);
    return 'pending';
  }

  finishWrite(request: PendingRequest, status: number): void {
    request.oncomplete(status, this, undefined);
  }

  finishShutdown(request: PendingRequest, status: number): void {
    request.oncomplete(status, this, undefined);
  }

  readBuffer(bytes: Uint8Array): void {
    this.passOnData(Buffer.from(bytes));
  }

  emitEOF(): void {
    this.callOnRead(errnoOf('EOF'));
  }
}
