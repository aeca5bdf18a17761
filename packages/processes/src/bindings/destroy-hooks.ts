/** Calls a process's `destroy` async hooks from its simulated event loop. Node.js would use the real one. */
import type { AsyncHook } from 'node:async_hooks';
import { findCurrentGuest } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';
import { required } from '../node-internals/private-parts.ts';
import { internalBinding } from './internal-modules.ts';

type OnDestroy = (asyncId: number) => void;

const enabledHooks = new WeakMap<Guest, Map<AsyncHook, OnDestroy>>();

/** Calls `onDestroy` for each of the process's resources that ends while `hook` is enabled. */
export function addDestroyHook(guest: Guest, hook: AsyncHook, onDestroy: OnDestroy): void {
  const enabled = enabledHooks.getOrInsertComputed(guest, () => new Map());
  const { enable, disable } = hook;
  hook.enable = () => {
    enabled.set(hook, onDestroy);
    return enable.call(hook);
  };
  hook.disable = () => {
    enabled.delete(hook);
    return disable.call(hook);
  };
}

/**
 * Assumes that Node's library calls `queueDestroyAsyncId` for each resource that ends, as long as a `destroy` hook is
 * enabled. Native code doesn't, so the hooks aren't called for native objects or garbage-collected promises.
 */
export function destroyQueueReplacement(): readonly [owner: object, values: object] {
  const asyncWrap = internalBinding('async_wrap');
  const queueInNode: OnDestroy = required('queueDestroyAsyncId', asyncWrap.queueDestroyAsyncId);
  const queueDestroyAsyncId = (...[asyncId]: [number]): void => {
    // A test runner may have hooks of its own.
    queueInNode(asyncId);
    const guest = findCurrentGuest();
    if (guest === null || guest.isDead) return;
    const enabled = enabledHooks.get(guest);
    if (enabled === undefined || enabled.size === 0) return;
    guest.timers.runOnWakeUp(() => {
      for (const [hook, onDestroy] of new Map(enabled)) onDestroy.call(hook, asyncId);
    });
  };
  return [asyncWrap, { queueDestroyAsyncId }];
}
