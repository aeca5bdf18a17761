import { AsyncResource } from 'node:async_hooks';
import type { Guest } from './guest.ts';

/** Calls a function in the async context of an earlier moment. */
export type AsyncScope = (callback: Function, self: unknown, args: readonly unknown[]) => void;

/**
 * Keeps the current async context for a callback of the event loop. As in Node.js, an error of the callback is handled in
 * that context: listeners of `uncaughtException` see its stores, and its domain gets the error.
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
