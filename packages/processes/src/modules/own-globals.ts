/** The per-process globals. During a run, the global object exposes the values of whichever process is running. */
import { DECORATOR_HELPERS } from '../globals/decorators.ts';
import type { Guest, GuestGlobals } from '../guest/guest.ts';
import { createPerformance } from './performance.ts';
import { createFetch, defineUndiciClasses, UNDICI_CLASSES } from './undici.ts';

export const OWN_GLOBALS = [
  ...'process console crypto fetch navigator performance PerformanceObserver babelHelpers'.split(' '),
  ...UNDICI_CLASSES,
];

export function createGlobals(guest: Guest): GuestGlobals {
  const globals = {
    __proto__: null,
    process: guest.process,
    console: guest.console,
    ...createPerformance(guest),
    babelHelpers: DECORATOR_HELPERS,
    navigator: { hardwareConcurrency: 1, language: 'en-US', platform: 'linux', userAgent: 'Node.js' },
    fetch: createFetch(guest),
    get crypto() {
      return guest.getBuiltin('crypto').webcrypto;
    },
  };
  defineUndiciClasses(globals, UNDICI_CLASSES, guest);
  return globals;
}
