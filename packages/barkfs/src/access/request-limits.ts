/** Limits each token's request rate and concurrency. Allows bursts of up to one second's worth of requests. */
import { HttpError } from '../http-error.ts';
import { DEFAULT_REQUESTS_PER_SECOND, type Grant } from './tokens.ts';
import { Turns } from '../turns.ts';

/** The maximum number of concurrent requests per token. This bounds memory use, since each transfer buffers data. */
export const MAX_REQUESTS_IN_PROGRESS = 64;

interface Usage {
  credit: number;
  atMillis: number;
  inProgress: number;
}

export class RequestLimits {
  readonly #usage = new Map<string, Usage>();
  readonly #copies = new Turns();
  /** For each token, when the cooldown from its recursive directory copies ends. See `copyTree`. */
  readonly #copiesPaidAtMillis = new Map<string, number>();

  /** Admits a request, or throws HttpError if its token is over a limit. Returns a function to call when it ends. */
  admit({ name, requestsPerSecond = DEFAULT_REQUESTS_PER_SECOND }: Grant, nowMillis: number): () => void {
    const usage = this.#usage.getOrInsert(name, { credit: requestsPerSecond, atMillis: nowMillis, inProgress: 0 });
    const earned = ((nowMillis - usage.atMillis) * requestsPerSecond) / 1_000;
    usage.credit = Math.min(requestsPerSecond, usage.credit + earned);
    usage.atMillis = nowMillis;
    if (usage.credit < 1 || usage.inProgress >= MAX_REQUESTS_IN_PROGRESS) {
      const limits = `${requestsPerSecond} per second and ${MAX_REQUESTS_IN_PROGRESS} at a time`;
      throw new HttpError(429, `too many requests: expected at most ${limits}`, { 'retry-after': '1' });
    }
    usage.credit -= 1;
    usage.inProgress += 1;
    return () => void (usage.inProgress -= 1);
  }

  /**
   * Rate-limits recursive directory copies. `copy` returns how many entries it copied, and each counts as one request.
   * For example, at 100 requests per second, copying 500 entries blocks the token's next copy for about 5 seconds. A
   * blocked copy is rejected with an HttpError.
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
