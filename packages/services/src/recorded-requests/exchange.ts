/** The requests of a recording and their replies, as plain data. */
import type { Micros } from '@barksim/sim-core';
import { mayBeSuccess } from '@barksim/wire';

export interface HttpRequest {
  readonly method: string;
  /** The path and the query. */
  readonly target: string;
  /** The names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** With `latin1`, the body has one character for each byte. */
  readonly encoding: 'utf8' | 'latin1';
}

export interface HttpReply {
  readonly status: number;
  /** The names are in lower case. `set-cookie` has a line for each cookie. */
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
  /** The position among all entries of the file, from 1. */
  readonly number: number;
  readonly request: HttpRequest;
  readonly reply: HttpReply;
  readonly mails: readonly Mail[];
  /** The time since the start of the request before. */
  readonly afterMicros: Micros;
}

export function collectHeaders(lines: Iterable<readonly [string, string]>): Record<string, string> {
  const headers = new Map<string, string>();
  for (const [given, value] of lines) {
    const name = given.toLowerCase();
    const separator = name === 'set-cookie' ? '\n' : name === 'cookie' ? '; ' : ', ';
    headers.set(name, headers.has(name) ? headers.get(name) + separator + value : value);
  }
  return Object.fromEntries(headers);
}

/** Returns undefined unless the text is an object or a list in JSON. */
export function parseJson(text: string): object | undefined {
  try {
    return /^\s*[[{]/.test(text) ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}

/** Whether two replies to a request have the same outcome. A form may differ only in where it redirects to. */
export function isSameOutcome(recorded: HttpReply, live: HttpReply): boolean {
  if (!mayBeSuccess(recorded)) return live.status === recorded.status;
  return mayBeSuccess(live) && redirectOf(live) === redirectOf(recorded);
}

/** Returns the first segment of the path if it is a word. Later ones often have ids. */
function redirectOf({ status, headers }: HttpReply): string | undefined {
  // A server action of Next.js has a header of its own.
  const location = headers['x-action-redirect'] ?? (status < 300 ? undefined : headers['location']);
  if (location === undefined) return undefined;
  return /^\/([a-z_-]+)(?:[/?#;]|$)/.exec(withoutOrigins(location))?.[1] ?? '';
}

export function withoutOrigins(text: string): string {
  return text.replaceAll(/https?:\/\/[^/\s]+/g, '');
}

/** Leaves a text with invalid escapes as it is. */
export function decodePercents(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
