/** Parses WebSocket traffic (RFC 6455). Client frames are traced as requests, and server frames as pushed messages. */
import { shownBytes } from '../bytes.ts';
import { GIVEN_UP } from '../calls/call.ts';
import { MAX_KEPT_BYTES, type ShownRequest } from '../calls/shown.ts';
import { Framer } from '../framer.ts';
import type { PayloadConnection, Protocol, ProtocolReader, ReadConnection } from '../protocol.ts';
import { findFrameEnd, readFrame, unmask, type Frame } from './frames.ts';

const CONTROL_FRAMES: Readonly<Record<number, string>> = { 8: 'close', 9: 'ping', 10: 'pong' };

export const WEBSOCKET: Protocol = {
  name: 'other',
  replies: 'unknown',
  upgrade: 'websocket',
  createReader: (connection) => new WebSocketReader(connection),
  readPayloads: (connection) => ({ client: readMessages(connection), server: readMessages(connection) }),
};

class WebSocketReader implements ProtocolReader {
  readonly #connection: ReadConnection;
  readonly #sent = new Framer(findFrameEnd);
  readonly #received = new Framer(findFrameEnd);

  constructor(connection: ReadConnection) {
    this.#connection = connection;
  }

  fromClient(bytes: string): void {
    const kind = `data to ${this.#connection.options.server}`;
    for (const frame of this.#sent.split(bytes).map(readFrame))
      this.#connection.emit({ type: 'call', call: { kind, describe: () => describeRequest(frame) } });
  }

  fromServer(bytes: string): void {
    for (const frame of this.#received.split(bytes).map(readFrame))
      this.#connection.emit({ type: 'push', describe: () => describeFrame(frame) });
  }

  end(cause: string): void {
    if (cause !== GIVEN_UP)
      this.#connection.emit({ type: 'push', describe: () => `the end of the WebSocket: ${cause}` });
  }
}

/** Reassembles fragmented messages, skipping control frames (RFC 6455, section 5.4). */
function readMessages({ emit }: PayloadConnection): (bytes: string) => void {
  const framer = new Framer(findFrameEnd);
  let message = '';
  return (bytes) => {
    for (const frame of framer.split(bytes).map(readFrame)) {
      if ((frame.first & 8) !== 0) continue;
      message += unmask(frame);
      if (frame.first < 128) continue;
      emit({ type: 'websocket', bytes: message });
      message = '';
    }
  };
}

function describeRequest(frame: Frame): ShownRequest {
  const body = describeFrame(frame);
  return { title: `frame ${body}`, request: { body } };
}

function describeFrame({ first, mask, payload }: Frame): string {
  if ((first & 64) !== 0) return `(${payload.length} bytes, compressed)`;
  const plain = unmask({ first, mask, payload: payload.slice(0, MAX_KEPT_BYTES) });
  return CONTROL_FRAMES[first & 15] ?? shownBytes(plain);
}
