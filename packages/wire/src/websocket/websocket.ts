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
  createReader,
  readPayloads: (connection) => ({ client: readMessages(connection), server: readMessages(connection) }),
};

function createReader({ options, emit }: ReadConnection): ProtocolReader {
  const sent = new Framer(findFrameEnd);
  const received = new Framer(findFrameEnd);
  return {
    fromClient(bytes) {
      for (const frame of sent.split(bytes).map(readFrame))
        emit({ type: 'call', call: { kind: `data to ${options.server}`, describe: () => describeRequest(frame) } });
    },
    fromServer(bytes) {
      for (const frame of received.split(bytes).map(readFrame))
        emit({ type: 'push', describe: () => describeFrame(frame) });
    },
    end(cause) {
      if (cause !== GIVEN_UP) emit({ type: 'push', describe: () => `the end of the WebSocket: ${cause}` });
    },
  };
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
