/** Records the messages of WebSockets, and of protocols that barksim does not know. */
import { streamKind } from '@barksim/wire';
import type { ConnectionRecorder, ProtocolRecorder } from './connection-recorder.ts';
import { decode, GIVEN_UP, keptContent, MAX_KEPT_BYTES, type RecordedCall } from './recorded-call.ts';

/** Longer replies are only counted in the outcome. */
const MAX_OUTCOME_LENGTH = 80;

/** Each write is a call, and the next bytes from the server are its reply. Nobody knows whether it expects one. */
export class TextRecorder implements ProtocolRecorder {
  readonly #connection: ConnectionRecorder;
  #unanswered: RecordedCall | undefined = undefined;

  constructor(connection: ConnectionRecorder) {
    this.#connection = connection;
  }

  onSent(bytes: string): void {
    const [body, kind] = [decode(bytes.slice(0, MAX_KEPT_BYTES)), streamKind(this.#connection.server, bytes)];
    const request = keptContent(body, bytes.length);
    this.#unanswered = this.#connection.begin({ protocol: 'other', title: body.trim(), kind, request });
    this.#unanswered.end('sent', false);
  }

  onReceived(bytes: string): void {
    const [call, body] = [this.#unanswered, decode(bytes.slice(0, MAX_KEPT_BYTES))];
    this.#unanswered = undefined;
    if (call === undefined) this.#connection.notePushed('other', body.trim());
    else
      call.end(
        body.length <= MAX_OUTCOME_LENGTH ? body.trim() : `${bytes.length} bytes`,
        false,
        keptContent(body, bytes.length),
      );
  }

  onBreak(outcome: string): void {
    if (/^E[A-Z]+$/.test(outcome)) this.#unanswered?.end(`sent, then ${outcome}`, true);
  }
}

const CONTROL_FRAMES: Readonly<Record<number, string>> = { 8: 'close', 9: 'ping', 10: 'pong' };

/** Cuts one direction of a WebSocket into frames (RFC 6455, section 5.2). */
class WebSocketFrames {
  #unread = Buffer.alloc(0);

  /** Returns the texts of the frames that end in these bytes. */
  add(bytes: string): string[] {
    this.#unread = Buffer.concat([this.#unread, Buffer.from(bytes, 'latin1')]);
    const texts: string[] = [];
    for (let text = this.#next(); text !== undefined; text = this.#next()) texts.push(text);
    return texts;
  }

  #next(): string | undefined {
    const unread = this.#unread;
    const [first = 0, second = 0] = unread;
    const [short, isMasked] = [second & 127, second >= 128];
    const lengthEnd = short === 127 ? 10 : short === 126 ? 4 : 2;
    if (unread.length < lengthEnd) return undefined;
    const length = short === 127 ? unread.readUIntBE(4, 6) : short === 126 ? unread.readUInt16BE(2) : short;
    const start = lengthEnd + (isMasked ? 4 : 0);
    if (unread.length < start + length) return undefined;
    this.#unread = unread.subarray(start + length);
    if ((first & 64) !== 0) return `(${length} bytes, compressed)`;
    const payload = unread.subarray(start, start + Math.min(length, MAX_KEPT_BYTES));
    const plain = Buffer.from(payload.map((byte, at) => (isMasked ? byte ^ unread[lengthEnd + (at % 4)]! : byte)));
    return CONTROL_FRAMES[first & 15] ?? decode(plain.toString('latin1'));
  }
}

export class WebSocketRecorder implements ProtocolRecorder {
  readonly #connection: ConnectionRecorder;
  readonly #sent = new WebSocketFrames();
  readonly #received = new WebSocketFrames();

  constructor(connection: ConnectionRecorder) {
    this.#connection = connection;
  }

  onSent(bytes: string): void {
    const kind = streamKind(this.#connection.server, bytes);
    for (const body of this.#sent.add(bytes))
      this.#connection.begin({ protocol: 'other', title: `sends ${body}`, kind, request: { body } }).end('sent', false);
  }

  onReceived(bytes: string): void {
    for (const text of this.#received.add(bytes)) this.#connection.notePushed('other', text);
  }

  onBreak(outcome: string): void {
    if (outcome !== GIVEN_UP) this.#connection.notePushed('other', `the end of the WebSocket: ${outcome}`);
  }
}
