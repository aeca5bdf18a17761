/** The global object of a simulated process. */
import { deniedGlobals } from '../confinement/globals.ts';
import { DECORATOR_HELPERS } from '../loader/decorators.ts';
import { createFetch } from '../modules/fetch/fetch.ts';
import { createPerformance } from '../modules/performance.ts';
import type { Life } from './life.ts';

export interface GuestGlobals extends Pick<
  typeof globalThis,
  'console' | 'crypto' | 'fetch' | 'navigator' | 'performance' | 'PerformanceObserver'
> {
  readonly process: unknown;
}

export function createGlobals(life: Life, getBuiltin: (name: string) => any): GuestGlobals {
  const { guest } = life;
  // Looks everything else up in the real one. What the program adds is gone in its next life.
  const globals = Object.create(globalThis) as Record<string, unknown>;
  const watched = guest.settings.addedGlobals.watch(globals);
  const values = {
    globalThis: watched,
    global: watched,
    process: guest.process,
    console: guest.console,
    ...createPerformance(guest),
    babelHelpers: DECORATOR_HELPERS,
    navigator: { hardwareConcurrency: 1, language: 'en-US', platform: 'linux', userAgent: 'Node.js' },
    fetch: createFetch(life),
  };
  for (const [name, value] of Object.entries(values)) define(globals, name, { value, writable: true });
  define(globals, 'crypto', { get: () => getBuiltin('crypto').webcrypto });
  for (const [name, value] of deniedGlobals()) define(globals, name, { value, writable: true });
  // Packages find each other by registered symbols: undici would find the dispatcher of Node's own `fetch`.
  for (const symbol of Object.getOwnPropertySymbols(globalThis))
    if (Symbol.keyFor(symbol) !== undefined) define(globals, symbol, { value: undefined, writable: true });
  guest.globals = watched as GuestGlobals;
  return guest.globals;
}

function define(target: object, name: PropertyKey, descriptor: PropertyDescriptor): void {
  Object.defineProperty(target, name, { ...descriptor, configurable: true, enumerable: true });
}
