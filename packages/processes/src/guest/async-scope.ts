import { AsyncResource } from 'node:async_hooks';
import type { Guest } from './guest.ts';

/** The types of async resources that call back when I/O happens. */
const HANDLE_TYPES = [
  'FSEVENTWRAP',
  'HTTP2SESSION',
  'MESSAGEPORT',
  'PIPEWRAP',
  'PROCESSWRAP',
  'TCPSERVERWRAP',
  'TCPWRAP',
  'UDPWRAP',
  'WORKER',
  'WRITEWRAP',
] as const;

/** Node's name for a kind of async resource. */
export type ResourceType =
  | (typeof HANDLE_TYPES)[number]
  | 'FSREQCALLBACK'
  | 'HTTP2STREAM'
  | 'Immediate'
  | 'Timeout'
  | 'WORK';

export function isHandleType(type: string): boolean {
  return (HANDLE_TYPES as readonly string[]).includes(type);
}

/**
 * The async context of an event loop callback, captured on creation. As in Node.js, exceptions are handled in that
 * context too, so `uncaughtException` listeners see its `AsyncLocalStorage` values and its domain receives the error.
 */
export class AsyncScope {
  readonly #guest: Guest;
  readonly #resource: AsyncResource;
  #hasEnded = false;

  constructor(guest: Guest, type: ResourceType) {
    this.#guest = guest;
    this.#resource = new AsyncResource(type, { requireManualDestroy: true });
  }

  call(callback: Function, self?: unknown, args: readonly unknown[] = []): void {
    if (this.#guest.isDead) return;
    this.#resource.runInAsyncScope(() => {
      try {
        Reflect.apply(callback, self, args);
      } catch (error) {
        this.#guest.fail(error, 'uncaughtException');
      }
    });
  }

  /** Like `call`, for a callback that starts an event. Its ticks and promise reactions run afterward. */
  enter(callback: () => void): void {
    this.#guest.enter(() => this.call(callback));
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
