/** Notices a forgotten `await`: a function returns while a request or the read of a body that it has started goes on. */
import { AsyncLocalStorage } from 'node:async_hooks';

interface Pending {
  /** Such as `fetch(http://shop/orders)`. */
  readonly call: string;
  readonly signal?: AbortSignal | null | undefined;
}

const BODY_READS = ['arrayBuffer', 'blob', 'bytes', 'formData', 'json', 'text'] as const;

export class PendingFetches {
  /** Tells the calls of the function from those of other code, such as a poller that a step has started. */
  readonly #ofCaller = new AsyncLocalStorage<Set<Pending>>();

  /** Returns the result of `work`, and a call that it has neither waited for nor aborted. */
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

  /** The same for a request that doesn't use `fetch`. Its caller gets the returned promise. */
  track<Result>(result: Promise<Result>, call: string): Promise<Result> {
    const pending = this.#ofCaller.getStore();
    const request = { call };
    pending?.add(request);
    return result.finally(() => pending?.delete(request));
  }

  /** Before Node.js 24, a storage that is not disabled slows down every later promise. */
  dispose(): void {
    this.#ofCaller.disable();
  }
}

function watchBody(response: Response, pending: Set<Pending>, { call, signal }: Pending): void {
  for (const method of BODY_READS) {
    const read: () => Promise<unknown> = response[method].bind(response);
    const value = (): Promise<unknown> => {
      const reading = { call: `${method}() of ${call}`, signal };
      pending.add(reading);
      return read().finally(() => pending.delete(reading));
    };
    Object.defineProperty(response, method, { value, configurable: true, writable: true });
  }
}
