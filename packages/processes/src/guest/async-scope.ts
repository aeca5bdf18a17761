import { AsyncResource } from 'node:async_hooks';
import type { Guest } from './guest.ts';

/** Calls a function in a previously captured async context. */
export type AsyncScope = (callback: Function, self: unknown, args: readonly unknown[]) => void;

/**
 * Captures the current async context for an event loop callback. As in Node.js, exceptions are handled in that context
 * too, so `uncaughtException` listeners see its `AsyncLocalStorage` values and its domain receives the error.
 */
export function keepAsyncScope(guest: Guest, type: string): AsyncScope {
  const resource = new AsyncResource(type);
  return (callback, self, args) =>
    resource.runInAsyncScope(() => {
      try {
        Reflect.apply(callback, self, args);
      } catch (error) {
        guest.fail(error, 'uncaughtException');
      }
    });
}
