/** The fallback for unknown protocols. Each write is treated as a call, and the server's next bytes as its reply. */
import { shownBytes } from '../bytes.ts';
import { brokenCall, type Call } from '../calls/call.ts';
import {
  keptContent,
  MAX_KEPT_BYTES,
  MAX_OUTCOME_LENGTH,
  type CallContent,
  type ShownReply,
  type ShownRequest,
} from '../calls/shown.ts';
import type { Protocol, ProtocolReader, ReadConnection } from '../protocol.ts';

/** Captures the type of a JSON message. */
const JSON_TYPE = /^[^{]{0,8}\{.*?"(?:type|method|op|cmd|command|action)":"([\w./-]{1,40})"/;
/** The first word of a line, as in NATS, Memcached or SMTP. */
const FIRST_WORD = /^([A-Za-z]{2,12})[ \r\n]/;
/** How much of a request to inspect when determining its kind. */
const MAX_BYTES = 512;

export const TEXT: Protocol = {
  name: 'other',
  replies: 'unknown',
  createReader,
};

/** Returns a request's kind, such as `PUB to nats`, or `data to db` for a binary request. */
export function textKind(server: string, bytes: string): string {
  const start = bytes.slice(0, MAX_BYTES);
  const [, type = 'data'] = JSON_TYPE.exec(start) ?? FIRST_WORD.exec(start) ?? [];
  return `${type} to ${server}`;
}

function createReader({ options, emit }: ReadConnection): ProtocolReader {
  let unanswered: Call | undefined;
  return {
    fromClient(bytes) {
      unanswered = { kind: textKind(options.server, bytes), describe: () => describeRequest(bytes) };
      emit({ type: 'call', call: unanswered });
    },
    fromServer(bytes) {
      if (unanswered === undefined) emit({ type: 'push', describe: () => contentOf(bytes).body.trim() });
      else emit({ type: 'reply', call: unanswered, describe: () => describeReply(bytes) });
      unanswered = undefined;
    },
    end(cause) {
      // Only a socket error fails the call, because a clean close is normal after a one-way message.
      if (unanswered !== undefined && /^E[A-Z]+$/.test(cause)) emit(brokenCall(unanswered, `sent, then ${cause}`));
    },
  };
}

function contentOf(bytes: string): CallContent {
  return keptContent(shownBytes(bytes.slice(0, MAX_KEPT_BYTES), bytes.length), bytes.length);
}

function describeRequest(bytes: string): ShownRequest {
  const request = contentOf(bytes);
  const title = request.body.trim();
  return { title, request, ...(/^get\b/i.test(title) && { isRead: true }) };
}

function describeReply(bytes: string): ShownReply {
  const reply = contentOf(bytes);
  const outcome = reply.body.length <= MAX_OUTCOME_LENGTH ? reply.body.trim() : `${bytes.length} bytes`;
  return { outcome, isFailed: false, reply };
}
