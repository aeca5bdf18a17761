/** The state of an HTTP/2 stream (RFC 9113, section 5.1). */
import { IncomingMessage } from './incoming-message.ts';
import { ReceiveWindow } from './receive-window.ts';
import { SETTING, type Settings } from './settings.ts';

/** A chunk of a body, with a callback that runs once the socket has accepted all of it. */
interface Write {
  bytes: Buffer;
  readonly onSent: () => void;
}

export class Stream {
  readonly id: number;
  /** `idle`: no frame has been sent yet. `reserved`: a push was promised, but its response hasn't started. */
  phase: 'idle' | 'reserved' | 'open' | 'closed';
  /** The RST_STREAM error code, once this end has decided to reset the stream. */
  resetCode: number | undefined = undefined;

  // Receiving.
  readonly message = new IncomingMessage();
  readonly receiveWindow = new ReceiveWindow(0);
  /** The maximum size of a header block. It's fixed when the stream is created. */
  readonly maxFieldBytes: number;
  hasReceivedEnd = false;

  // Sending.
  /** WINDOW_UPDATE increments received minus bytes sent. Adding the initial window size gives the send window. */
  sendCredit = 0;
  /** Whether the program can still write to the stream. */
  isWritable = true;
  expectsTrailers = false;
  hasSentEnd = false;
  readonly writes: Write[] = [];

  constructor(id: number, phase: Stream['phase'], localSettings: Settings) {
    this.id = id;
    this.phase = phase;
    this.maxFieldBytes = localSettings[SETTING.maxHeaderListSize];
  }

  /** Whether frames are still sent and processed for this stream. */
  get isLive(): boolean {
    return this.phase !== 'closed' && this.resetCode === undefined;
  }

  get unsentBytes(): number {
    return this.writes.reduce((sum, { bytes }) => sum + bytes.length, 0);
  }

  /** Takes up to `limit` bytes from the pending writes, and adds the callbacks of completed writes to `callbacks`. */
  takeBytes(limit: number, callbacks: (() => void)[]): Buffer {
    const parts: Buffer[] = [];
    for (let room = limit, write = this.writes[0]; write !== undefined; write = this.writes[0]) {
      const part = write.bytes.subarray(0, room);
      parts.push(part);
      room -= part.length;
      write.bytes = write.bytes.subarray(part.length);
      if (write.bytes.length > 0) break;
      callbacks.push(this.writes.shift()!.onSent);
    }
    return Buffer.concat(parts);
  }
}
