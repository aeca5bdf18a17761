/** Reassembles complete HTTP/1 request and response bodies. */
import type { PayloadConnection, PayloadHandlers } from '../protocol.ts';
import { readHeader } from './head.ts';
import { MessageReader } from './message-reader.ts';

const SWITCHING_PROTOCOLS = 101;

/** Emits a payload for each message, except for requests that have neither a body nor a query string. */
export function readPayloads({ emit, switchProtocol, passOn }: PayloadConnection): PayloadHandlers {
  const open: { type: 'http'; path: string; bytes: string }[] = [];
  const headRequests = new WeakSet<object>();
  let newest: (typeof open)[number];
  let reply = { status: 0, bytes: '' };
  let replyHead = '';
  const requests = new MessageReader('request', {
    onHead(_status, head) {
      open.push((newest = { type: 'http', path: head.split(' ')[1] ?? '', bytes: '' }));
      if (head.startsWith('HEAD ')) headRequests.add(newest);
      return true;
    },
    onBody: (bytes) => void (newest.bytes += bytes),
    onComplete: () => (newest.bytes === '' && !newest.path.includes('?') ? undefined : emit(newest)),
  });
  const responses: MessageReader = new MessageReader('response', {
    onHead(status, head) {
      reply = { status, bytes: '' };
      replyHead = head;
      return !headRequests.has(open[0]!);
    },
    onBody: (bytes) => void (reply.bytes += bytes),
    onRest: (bytes) => (reply.status === SWITCHING_PROTOCOLS ? passOn(bytes) : void (reply.bytes += bytes)),
    onComplete() {
      const request = open.shift();
      if (reply.status !== SWITCHING_PROTOCOLS) return request && emit({ ...request, ...reply, request });
      responses.stop();
      switchProtocol(readHeader(replyHead, 'upgrade') ?? '');
    },
  });
  return {
    client: (bytes) => requests.read(bytes),
    server: (bytes) => responses.read(bytes),
    close: () => responses.end(),
  };
}
