import { AsyncResource } from 'node:async_hooks';
import type { Guest } from './guest.ts';

/**
 * The async context of an event loop callback, captured on creation. As in Node.js, exceptions are handled in that
 * context too, so `uncaughtException` listeners see its `AsyncLocalStorage` values and its domain receives the error.
 */
export class AsyncScope {
  readonly #guest: Guest;
  readonly #resource: AsyncResource;
  #hasEnded = false;

  constructor(guest: Guest, type: string) {
    this.#guest = guest;
    this.#resource = new AsyncResource(type, { requireManualDestroy: true });
  }

  call(callback: Function, self?: unknown, args: readonly unknown[] = []): void {
    this.#resource.runInAsyncScope(() => {
      try {
        Reflect.apply(callback, self, args);
      } catch (error) {
        this.#guest.fail(error, 'uncaughtException');
      }
    });
  }

  /** Like `call`, followed by `end`. */
  callOnce(callback: Function, self?: unknown, args?: readonly unknown[]): void {
    this.call(callback, self, args);
    this.end();
  }

  /** Notifies the `destroy` hooks. Further calls do nothing. */
  end(): void {
    if (!this.#hasEnded) this.#resource.emitDestroy();
    this.#hasEnded = true;
  }
}
