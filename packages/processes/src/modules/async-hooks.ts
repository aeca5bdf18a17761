/** `node:async_hooks`, scoped to one process. Node's own hooks would also fire in other processes and after the run. */
import asyncHooks from 'node:async_hooks';
import { addDestroyHook } from '../bindings/destroy-hooks.ts';
import { copyModule } from '../confinement/modules.ts';
import { findCurrentGuest } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';

const CALLBACKS = ['init', 'before', 'after', 'promiseResolve'] as const;

export function createAsyncHooks(guest: Guest): typeof asyncHooks {
  const confine = (callback: unknown): any =>
    typeof callback !== 'function'
      ? callback
      : function call(this: unknown, ...args: unknown[]): void {
          if (findCurrentGuest() !== guest || guest.isDead) return;
          try {
            callback.apply(this, args);
          } catch (error) {
            // Otherwise, Node.js would end the real process.
            guest.failFatally(error);
          }
        };
  return copyModule(asyncHooks, {
    createHook(callbacks: asyncHooks.HookCallbacks) {
      const confined = Object.fromEntries(CALLBACKS.map((name) => [name, confine(callbacks[name])]));
      const { destroy } = callbacks;
      // Node.js needs a `destroy` hook to report that a resource has ended, but would call it at unpredictable times.
      const placeholder = typeof destroy === 'function' ? () => {} : destroy;
      const hook = asyncHooks.createHook({ ...callbacks, ...confined, destroy: placeholder! });
      if (destroy !== undefined) addDestroyHook(guest, hook, confine(destroy));
      guest.handles.add({ keepsRunning: false, dispose: () => void hook.disable() });
      return hook;
    },
  });
}
