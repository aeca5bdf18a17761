/**
 * The `process/no-cut-response` rule: a process must not forward a truncated body as a complete, successful response.
 * The rule only warns, because it compares how the bodies end, and they could match by chance.
 */
import { currentStack, locateCaller } from '@barksim/processes';
import { aboutRequest } from '@barksim/wire';
import type { BodyOutline } from '../watch/body-outline.ts';
import type { IncomingRequest } from '../watch/incoming-requests.ts';
import type { OpenCall } from '../watch/outgoing-calls.ts';
import { at } from '../watch/places.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';

/** The shortest truncated body to search for. Anything shorter could appear in a response by chance. */
const SHORTEST_QUOTE_BYTES = 8;
const QUOTE_BYTES = 32;
/** How many recent truncated bodies to remember and compare with each response. */
const MAX_CUTS = 16;
/** Matches the closing quotes, brackets or tags after the last value in a JSON or HTML document. */
const CLOSING = /^(?:["\]}\s]|<\/\w+>)+$/;

export class CutResponses {
  readonly #watched: WatchedProcess;
  #cuts: { readonly kind: string; readonly body: BodyOutline }[] = [];
  /** The last complete body for each kind of call. */
  readonly #complete = new Map<string, BodyOutline>();

  constructor(watched: WatchedProcess) {
    this.#watched = watched;
  }

  noteComplete({ kind, body }: OpenCall): void {
    if (body !== undefined) this.#complete.set(kind, body);
  }

  /** Call this when a connection closes partway through a response. */
  noteCut({ kind, status = 0, body, hasLength }: OpenCall): void {
    if (body === undefined || status >= 300) return;
    // The body may only be missing its terminating chunk. A program that parses JSON can tell that it's complete.
    const mayBeWhole = !hasLength && (/[\]}]\s*$/.test(body.tail) || this.#complete.get(kind)?.bytes === body.bytes);
    if (!mayBeWhole) this.#cuts = [...this.#cuts.slice(1 - MAX_CUTS), { kind, body }];
  }

  /** Call this when the process ends a response. */
  check({ name, route, status = 0, body, length = body.bytes, isLongLived, place }: IncomingRequest): void {
    // A client notices a body that is shorter than its `Content-Length`.
    if (this.#cuts.length === 0 || status >= 300 || status === 206 || isLongLived || length > body.bytes) return;
    const cut = this.#cuts.find((each) => carries(body, each.body) && !this.#carriesWhole(body, each.kind));
    if (cut === undefined) return;
    const where = at(locateCaller(currentStack()) ?? place);
    const seen =
      `${this.#watched.hostName} answers ${name} with status ${status}${where}, but the body is truncated: ` +
      `the response to its call ${cut.kind} was cut off after ${cut.body.bytes} bytes. ` +
      "Check that response's `complete` flag or handle its 'error', and then send an error status or call destroy()";
    this.#watched.report({
      rule: 'process/no-cut-response',
      subject: `answers ${route} with a truncated body`,
      expected: 'a body that arrived truncated is not forwarded as a complete response',
      seen,
      about: aboutRequest(name),
      isWarning: true,
    });
  }

  /**
   * Whether the response contains the last complete upstream body of this kind. With repetitive data, a complete body
   * can end with the same bytes as a truncated one.
   */
  #carriesWhole(sent: BodyOutline, kind: string): boolean {
    const whole = this.#complete.get(kind);
    return whole !== undefined && carries(sent, whole);
  }
}

/**
 * Whether the response body `sent` equals the truncated body `cut`, or contains it as its last JSON or HTML value. If
 * more data follows, the process may have gotten the full body from a retry or a cache.
 */
function carries(sent: BodyOutline, cut: BodyOutline): boolean {
  if (sent.bytes === cut.bytes) return cut.bytes > 1 && sent.tail === cut.tail;
  if (cut.bytes < SHORTEST_QUOTE_BYTES || sent.bytes < cut.bytes) return false;
  const quote = cut.tail.slice(-QUOTE_BYTES);
  return [quote, JSON.stringify(quote).slice(1, -1)].some((text) => {
    const start = sent.tail.lastIndexOf(text);
    const rest = sent.tail.slice(start + text.length);
    return start >= 0 && !sent.head.startsWith(cut.head) && sent.bytes - rest.length > cut.bytes && CLOSING.test(rest);
  });
}
