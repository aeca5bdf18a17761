/** Limits the requests of each token: their rate, with bursts of one second, and how many are in progress. */
import { HttpError } from './http-error.ts';
import { DEFAULT_REQUESTS_PER_SECOND, type Grant } from './tokens.ts';

/** Bounds the memory, because each transfer holds a few pieces. */
export const MAX_REQUESTS_IN_PROGRESS = 64;

interface Usage {
  credit: number;
  atMillis: number;
  inProgress: number;
}

export class RequestLimits {
  readonly #usage = new Map<string, Usage>();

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
}
