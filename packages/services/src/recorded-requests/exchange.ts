/** A recording's requests and responses, as plain data. */
import { ignoringErrors } from '@barksim/processes';
import { tryParseJson, type Micros } from '@barksim/sim-core';
import { mayBeSuccess } from '@barksim/wire';

export interface HttpRequest {
  readonly method: string;
  /** The path and query string. */
  readonly target: string;
  /** Header names are lowercase. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** With `latin1`, the body has one character per byte. */
  readonly encoding: 'utf8' | 'latin1';
}

export interface HttpReply {
  readonly status: number;
  /** Header names are lowercase. `set-cookie` has one line per cookie. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface Mail {
  readonly to: readonly string[];
  readonly subject?: string;
  readonly text?: string;
  readonly html?: string;
}

export interface Exchange {
  /** The 1-based position of this entry in the HAR file. */
  readonly number: number;
  readonly request: HttpRequest;
  readonly reply: HttpReply;
  readonly mails: readonly Mail[];
  /** The time since the previous request started. */
  readonly afterMicros: Micros;
}

const HEADER_SEPARATORS = new Map([
  ['set-cookie', '\n'],
  ['cookie', '; '],
]);

export function collectHeaders(lines: Iterable<readonly [string, string]>): Record<string, string> {
  const headers = new Map<string, string>();
  for (const [given, value] of lines) {
    const name = given.toLowerCase();
    const separator = HEADER_SEPARATORS.get(name) ?? ', ';
    headers.set(name, headers.has(name) ? headers.get(name) + separator + value : value);
  }
  return Object.fromEntries(headers);
}

/** Parses a JSON object or array. Returns undefined for anything else. */
export function parseJson(text: string): object | undefined {
  return /^\s*[[{]/.test(text) ? tryParseJson(text) : undefined;
}

/**
 * Whether a replayed response has the same outcome as the recorded one. Redirect targets must match too, because a form
 * handler often signals failure by redirecting somewhere else, such as `/login`.
 */
export function isSameOutcome(recorded: HttpReply, live: HttpReply): boolean {
  if (!mayBeSuccess(recorded)) return live.status === recorded.status;
  return mayBeSuccess(live) && redirectOf(live) === redirectOf(recorded);
}

/** Returns the first path segment of a redirect, if it's a word. Later segments often contain ids. */
function redirectOf({ status, headers }: HttpReply): string | undefined {
  // Next.js server actions use their own redirect header.
  const location = headers['x-action-redirect'] ?? (status < 300 ? undefined : headers['location']);
  if (location === undefined) return undefined;
  return /^\/([a-z_-]+)(?:[/?#;]|$)/.exec(withoutOrigins(location))?.[1] ?? '';
}

export function withoutOrigins(text: string): string {
  return text.replaceAll(/https?:\/\/[^/\s]+/g, '');
}

/** Decodes percent escapes. Returns the string unchanged if any of them is invalid. */
export function decodePercents(text: string): string {
  return ignoringErrors(() => decodeURIComponent(text)) ?? text;
}
