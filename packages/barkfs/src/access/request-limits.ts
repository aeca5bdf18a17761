/** Limits the requests of each token: their rate, with bursts of one second, and how many are in progress. */
import { HttpError } from '../http-error.ts';
import { DEFAULT_REQUESTS_PER_SECOND, type Grant } from './tokens.ts';
import { Turns } from '../turns.ts';

/** Bounds the memory, because each transfer holds a few pieces. */
export const MAX_REQUESTS_IN_PROGRESS = 64;

interface Usage {
  credit: number;
  atMillis: number;
  inProgress: number;
}

export class RequestLimits {
  readonly #usage = new Map<string, Usage>();
  readonly #copies = new Turns();
  /** When the rate of each token has paid for the entries that it has copied. */
  readonly #copiesPaidAtMillis = new Map<string, number>();

  /** Returns a function to call at the end of the request. Throws HttpError if the client has to wait. */
  admit({ name, requestsPerSecond = DEFAULT_REQUESTS_PER_SECOND }: Grant, nowMillis: number): () => void {
    const usage = this.#usage.get(name) ?? { credit: requestsPerSecond, atMillis: nowMillis, inProgress: 0 };
    this.#usage.set(name, usage);
    const earned = ((nowMillis - usage.atMillis) * requestsPerSecond) / 1_000;
    usage.credit = Math.min(requestsPerSecond, usage.credit + earned);
    usage.atMillis = nowMillis;
    if (usage.credit < 1 || usage.inProgress >= MAX_REQUESTS_IN_PROGRESS) {
      const limits = `${requestsPerSecond} per second, and ${MAX_REQUESTS_IN_PROGRESS} at a time`;
      throw new HttpError(429, `too many requests: expected at most ${limits}`, { 'retry-after': '1' });
    }
    usage.credit -= 1;
    usage.inProgress += 1;
    return () => void (usage.inProgress -= 1);
  }

  /**
   * Runs a copy of a tree, which returns its number of entries. Each entry counts as a request against later copies of
   * the token. Throws HttpError if the client has to wait.
   */
  copyTree(grant: Grant, clockMillis: () => number, copy: () => Promise<number>): Promise<void> {
    const { name, requestsPerSecond = DEFAULT_REQUESTS_PER_SECOND } = grant;
    return this.#copies.run(name, async () => {
      const nowMillis = clockMillis();
      const paidAtMillis = Math.max(nowMillis, this.#copiesPaidAtMillis.get(name) ?? 0);
      const waitSeconds = Math.floor((paidAtMillis - nowMillis) / 1_000);
      if (waitSeconds > 0) {
        const reason = `expected at most ${requestsPerSecond} per second. Try again in ${waitSeconds} s`;
        throw new HttpError(429, `too many copied entries: ${reason}`, { 'retry-after': String(waitSeconds) });
      }
      this.#copiesPaidAtMillis.set(name, paidAtMillis + ((await copy()) * 1_000) / requestsPerSecond);
    });
  }
}
