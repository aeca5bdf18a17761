/** The state of one stream of a connection (RFC 9113, section 5.1). */
import { IncomingMessage } from './incoming-message.ts';
import { ReceiveWindow } from './receive-window.ts';
import { SETTING, type Settings } from './settings.ts';

/** Bytes of a body, and a callback for when the socket has taken the last of them. */
interface Write {
  bytes: Buffer;
  readonly onSent: () => void;
}

export class Stream {
  readonly id: number;
  /** `idle`: the first frame is not sent yet. `reserved`: the stream is promised, and its response has not started. */
  phase: 'idle' | 'reserved' | 'open' | 'closed';
  /** Set once this end has decided to reset the stream. */
  resetCode: number | undefined = undefined;

  // Receiving.
  readonly message = new IncomingMessage();
  readonly receiveWindow = new ReceiveWindow(0);
  /** The limit for its header fields. Later settings do not change it. */
  readonly maxFieldBytes: number;
  hasReceivedEnd = false;

  // Sending.
  /** Number of bytes that the peer allows, in addition to its initial window. */
  sendCredit = 0;
  /** Whether the program may write more. */
  isWritable = true;
  expectsTrailers = false;
  hasSentEnd = false;
  readonly writes: Write[] = [];

  constructor(id: number, phase: Stream['phase'], localSettings: Settings) {
    this.id = id;
    this.phase = phase;
    this.maxFieldBytes = localSettings[SETTING.maxHeaderListSize];
  }

  /** Whether frames for it still count, in both directions. */
  get isLive(): boolean {
    return this.phase !== 'closed' && this.resetCode === undefined;
  }

  get unsentBytes(): number {
    return this.writes.reduce((sum, { bytes }) => sum + bytes.length, 0);
  }

  /** Removes at most `limit` bytes from the writes. Adds the callbacks of the finished ones to `callbacks`. */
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
