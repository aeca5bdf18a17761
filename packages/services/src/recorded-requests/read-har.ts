/** Reads the requests to one service from a HAR 1.2 file. */
import { ContractError, MILLISECOND } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { collectHeaders, parseJson, type Exchange, type HttpRequest, type Mail } from './exchange.ts';

type Pairs = readonly { readonly name: string; readonly value: string }[];

interface Content {
  readonly mimeType?: string;
  readonly text?: string;
  readonly params?: Pairs;
  readonly encoding?: string;
  /** A custom field for requests, because HAR only defines `encoding` for responses. */
  readonly _encoding?: string;
}

interface Entry {
  readonly startedDateTime?: string;
  readonly request: {
    readonly method: string;
    readonly url: string;
    readonly headers: Pairs;
    readonly postData?: Content;
  };
  readonly response: { readonly status: number; readonly headers: Pairs; readonly content?: Content };
  readonly _mails?: readonly Mail[];
}

const HEADERS = s.listOf(s.fields({ name: s.text, value: s.text }, {}, s.anything));
const CONTENT = s.orNull(s.fields({}, { text: s.textOrNull }, s.anything));
const ABSOLUTE_URL = s.satisfying((url) => URL.canParse(url), 'an absolute URL');
const REQUEST = s.fields({ method: s.text, url: ABSOLUTE_URL, headers: HEADERS }, { postData: CONTENT }, s.anything);
const RESPONSE = s.fields({ status: s.integer(), headers: HEADERS }, { content: CONTENT }, s.anything);
const MAILS = s.listOf(s.fields({ to: s.listOf(s.anything) }, {}, s.anything));
const ENTRY = s.fields({ request: REQUEST, response: RESPONSE }, { _mails: MAILS }, s.anything);

/** Matches connection-level headers, and headers that depend on the client's cache. */
export const DROPPED_HEADER = new RegExp(
  '^(:.*|host|connection|keep-alive|upgrade|expect|te|' +
    'content-length|(transfer|accept|content)-encoding|if-modified-since)$',
);
const ASSET_TYPE = /^(image|font|audio|video)\/|css|javascript|wasm/;
const ASSET_PATH = /\.(m?js|css|map|ico|png|jpe?g|gif|svg|webp|woff2?)$/;
const LOOPBACK = /^(localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/;

/** Parses a HAR file for replay against the URL `service`. Throws ContractError if the file is invalid or empty. */
export function readHar(text: string, file: string, service: URL): Exchange[] {
  const { log } = (parseJson(text.trimStart()) ?? {}) as { log?: { entries?: Entry[]; pages?: unknown } };
  const invalid = (problem: string): Error =>
    new ContractError(`the recording ${file} ${problem}. To record again: barksim record -- npm start`);
  if (!Array.isArray(log?.entries)) throw invalid('is not a HAR file: expected complete JSON with `log.entries`');
  const problem = s.findProblem(log.entries, s.listOf(ENTRY), { root: 'log.entries' });
  if (problem !== undefined) throw invalid(`has an invalid entry: ${problem}`);
  const complete = log.entries.filter(isCompleteRequest);
  const entries = toService(log.pages === undefined ? complete : complete.filter((each) => !isAsset(each)), service);
  if (entries.length === 0) throw invalid('has no requests to replay: expected at least one with a response');
  const numbers = new Map(log.entries.map((entry, index) => [entry, index + 1]));
  return entries.map((entry, index) => {
    const { status, headers, content } = entry.response;
    const afterMillis = Date.parse(entry.startedDateTime ?? '') - Date.parse(entries[index - 1]?.startedDateTime ?? '');
    return {
      number: numbers.get(entry)!,
      request: requestOf(entry, service),
      reply: { status, headers: headersOf(headers), body: textOf(content, 'utf8') },
      mails: entry['_mails'] ?? [],
      afterMicros: Math.max(0, afterMillis || 0) * MILLISECOND,
    };
  });
}

/** False for preflights, aborted requests, WebSockets and event streams. */
function isCompleteRequest({ request, response }: Entry): boolean {
  const isStream = response.content?.mimeType?.startsWith('text/event-stream') === true;
  return request.url.startsWith('http') && request.method !== 'OPTIONS' && response.status >= 200 && !isStream;
}

function isAsset({ request: { method, url }, response: { content } }: Entry): boolean {
  return method === 'GET' && (ASSET_TYPE.test(content?.mimeType ?? '') || ASSET_PATH.test(new URL(url).pathname));
}

/** Keeps only the entries for the service's host. Ports can vary, since tests may open a new one per request. */
function toService(all: readonly Entry[], service: URL): readonly Entry[] {
  const hostOf = ({ request }: Entry): string => new URL(request.url).hostname.replace(LOOPBACK, service.hostname);
  const preferences: ((entry: Entry) => boolean)[] = [
    (entry) => hostOf(entry) === service.hostname,
    ({ request }) => new URL(request.url).port === service.port,
    ({ request }) => headersOf(request.headers)['sec-fetch-site'] !== 'cross-site',
  ];
  const entries = preferences.reduce((left, prefers) => (left.some(prefers) ? left.filter(prefers) : left), all);
  return [...Map.groupBy(entries, hostOf).values()].sort((left, right) => right.length - left.length)[0] ?? [];
}

function requestOf({ request: { method, url, headers, postData } }: Entry, service: URL): HttpRequest {
  const { pathname, search, origin } = new URL(url);
  const encoding = isBase64(postData) ? 'latin1' : 'utf8';
  const kept = headersOf(headers.filter(({ name }) => !DROPPED_HEADER.test(name.toLowerCase())));
  // Frameworks reject cross-origin forms, and the recording may come from a preview server on a different port.
  if (kept['origin'] === origin && LOOPBACK.test(service.hostname)) kept['origin'] = service.origin;
  return {
    method,
    target: pathname + search,
    headers: { ...(postData?.mimeType && { 'content-type': postData.mimeType }), ...kept },
    body: textOf(postData, encoding),
    encoding,
  };
}

function headersOf(pairs: Pairs): Record<string, string> {
  return collectHeaders(pairs.map(({ name, value }) => [name, value]));
}

function isBase64(content: Content | undefined): boolean {
  return (content?.encoding ?? content?.['_encoding']) === 'base64';
}

function textOf(content: Content | undefined, encoding: BufferEncoding): string {
  const fields = (content?.params ?? []).map(({ name, value }): [string, string] => [name, value]);
  const text = content?.text || String(new URLSearchParams(fields));
  return isBase64(content) ? Buffer.from(text, 'base64').toString(encoding) : text;
}
