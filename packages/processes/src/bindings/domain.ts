/**
 * `node:domain`: a copy of Node's own module for each process, since the original would catch errors from all of them.
 * Assumes that `EventEmitter` is the only shared class that it patches.
 */
import type { HookCallbacks } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import type { Guest } from '../guest/guest.ts';
import { noteRedefinition } from '../isolation/own-changes.ts';
import { copyInternalModule } from './internal-modules.ts';

export function createDomainModule(guest: Guest): object {
  const hooks = guest.getBuiltin('async_hooks');
  // Leave out the `destroy` hook, which depends on the garbage collector and the real event loop.
  const createHook = (callbacks: HookCallbacks): unknown => hooks.createHook({ ...callbacks, destroy: undefined });
  for (const patched of [EventEmitter, EventEmitter.prototype]) noteRedefinition(patched);
  const modules = {
    async_hooks: { ...hooks, createHook },
    'internal/async_hooks': { useDomainTrampoline() {} },
  };
  return copyInternalModule('domain', { modules, process: guest.process });
}
