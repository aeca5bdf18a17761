/** Detects a missing `await`: a function returns while a request or body read that it started is still pending. */
import { AsyncLocalStorage } from 'node:async_hooks';

interface Pending {
  /** A description such as `fetch(http://shop/orders)`. */
  readonly call: string;
  readonly signal?: AbortSignal | null | undefined;
}

const BODY_READS = ['arrayBuffer', 'blob', 'bytes', 'formData', 'json', 'text'] as const;

export class PendingFetches {
  /** The pending requests started by the function passed to `watch`, but not those started by concurrent code. */
  readonly #ofCaller = new AsyncLocalStorage<Set<Pending>>();

  /** Runs `work` and returns its result. `unawaited` describes a request that it started and left pending, if any. */
  async watch(work: () => unknown): Promise<{ readonly result: unknown; readonly unawaited: string | undefined }> {
    const pending = new Set<Pending>();
    const result = await this.#ofCaller.run(pending, work);
    return { result, unawaited: [...pending].find(({ signal }) => signal?.aborted !== true)?.call };
  }

  /** Call this for each `fetch`, before its caller gets the promise. */
  add(response: Promise<Response>, url: string, signal: Pending['signal']): void {
    const pending = this.#ofCaller.getStore();
    if (pending === undefined) return;
    const request = { call: `fetch(${url})`, signal };
    pending.add(request);
    response.then(
      (received) => {
        pending.delete(request);
        watchBody(received, pending, request);
      },
      () => pending.delete(request),
    );
  }

  /** Like `add`, for requests that don't use `fetch`. Pass the returned promise on to the caller. */
  track<Result>(result: Promise<Result>, call: string): Promise<Result> {
    const pending = this.#ofCaller.getStore();
    const request = { call };
    pending?.add(request);
    return result.finally(() => pending?.delete(request));
  }
}

function watchBody(response: Response, pending: Set<Pending>, { call, signal }: Pending): void {
  for (const method of BODY_READS) {
    const read: () => Promise<unknown> = response[method].bind(response);
    const value = (): Promise<unknown> => {
      const reading = { call: `${method}() on ${call}`, signal };
      pending.add(reading);
      return read().finally(() => pending.delete(reading));
    };
    Object.defineProperty(response, method, { value, configurable: true, writable: true });
  }
}
