/** Writes exchanges as HAR 1.2 (http://www.softwareishard.com/blog/har-12-spec/). */
import { isUtf8 } from 'node:buffer';
import { STATUS_CODES } from 'node:http';
import zlib from 'node:zlib';
import type { Header, Timed } from './events.ts';
import type { Exchange } from './exchanges.ts';

export type SentMail = Timed<{ readonly mail: object }>;
type MaskText = (text: string) => string;

/** A decompressed request or response. */
export interface Message {
  readonly headers: readonly Header[];
  readonly body: Buffer;
}

const DECODERS: Readonly<Record<string, ((bytes: Buffer) => Buffer) | undefined>> = {
  gzip: zlib.gunzipSync,
  deflate: zlib.inflateSync,
  br: zlib.brotliDecompressSync,
  zstd: zlib.zstdDecompressSync,
};
/** Headers that describe the bytes on the wire, and so become wrong after decoding or masking. */
const FRAMING = ['content-length', 'transfer-encoding'];

export function headerOf({ headers }: Pick<Message, 'headers'>, wanted: string): string {
  return headers.find(({ name }) => name === wanted)?.value ?? '';
}

export function requestOf({ headers, bodies }: Exchange): Message {
  return decode(headers, bodies['request-body']);
}

export function responseOf({ response, bodies }: Exchange): Message {
  return decode(response.headers, bodies['response-body']);
}

function decode(sent: readonly Header[], chunks: readonly Buffer[]): Message {
  const message = { headers: sent.filter(({ name }) => !FRAMING.includes(name)), body: Buffer.concat(chunks) };
  const decoder = DECODERS[headerOf(message, 'content-encoding')];
  if (decoder === undefined) return message;
  try {
    return { headers: message.headers.filter(({ name }) => name !== 'content-encoding'), body: decoder(message.body) };
  } catch {
    // A test may send a corrupt body on purpose.
    return message;
  }
}

/** Formats the HAR file. Each email is attached to the last request that started before it was sent. */
export function formatHar(exchanges: readonly Exchange[], mails: readonly SentMail[], mask: MaskText): string {
  const entries = exchanges.map((exchange, at) => {
    const nextMillis = exchanges[at + 1]?.atMillis ?? Infinity;
    const own = mails.filter(({ atMillis }) => exchange.atMillis <= atMillis && atMillis < nextMillis);
    const masked = JSON.stringify(own, (_name, value) => (typeof value === 'string' ? mask(value) : value));
    const sent = (JSON.parse(masked) as SentMail[]).map(({ mail }) => mail);
    return { ...entryOf(exchange, mask), ...(sent.length > 0 && { _mails: sent }) };
  });
  const log = { version: '1.2', creator: { name: 'barksim record', version: '1' }, entries };
  return `${JSON.stringify({ log }, undefined, 2)}\n`;
}

function entryOf(exchange: Exchange, mask: MaskText): object {
  const { method, atMillis, response: end } = exchange;
  // Mask the parts separately, because a placeholder spanning the scheme and host would make the URL invalid.
  const url = exchange.url.replace(
    /(?<=:\/\/)([^/]*)(.*)/s,
    (_, host: string, target: string) => mask(host) + mask(target),
  );
  const request = maskMessage(requestOf(exchange), mask);
  const response = maskMessage(responseOf(exchange), mask);
  const query = new URLSearchParams(/\?.*/.exec(url)?.[0]);
  const time = Math.round(end.atMillis - atMillis);
  return {
    startedDateTime: new Date(atMillis).toISOString(),
    time,
    request: {
      method,
      url,
      ...headOf(request),
      queryString: Array.from(query, ([name, value]) => ({ name, value })),
      ...(request.body.length > 0 && { postData: contentOf(request) }),
    },
    response: {
      status: end.status,
      statusText: STATUS_CODES[end.status] ?? '',
      ...headOf(response),
      content: { size: response.body.length, ...contentOf(response) },
      redirectURL: headerOf(response, 'location'),
    },
    cache: {},
    timings: { send: 0, wait: time, receive: 0 },
  };
}

function headOf({ headers }: Message): object {
  return { httpVersion: 'HTTP/1.1', headers, cookies: [], headersSize: -1, bodySize: -1 };
}

function maskMessage({ headers, body }: Message, mask: MaskText): Message {
  const encoding = isUtf8(body) ? 'utf8' : 'latin1';
  return {
    headers: headers.map(({ name, value }) => ({ name, value: mask(value) })),
    body: Buffer.from(mask(body.toString(encoding)), encoding),
  };
}

function contentOf(message: Message): object {
  const mimeType = headerOf(message, 'content-type');
  const { body } = message;
  if (isUtf8(body)) return { mimeType, text: body.toString() };
  return { mimeType, text: body.toString('base64'), encoding: 'base64' };
}
