/** The per-process globals. During a run, the global object exposes the values of whichever process is running. */
import { DECORATOR_HELPERS } from '../globals/decorators.ts';
import type { GetBuiltin } from '../guest/guest-machine.ts';
import type { GuestGlobals } from '../guest/guest.ts';
import type { Life } from '../guest/life.ts';
import { createPerformance } from './performance.ts';
import { createFetch, defineUndiciClasses, UNDICI_CLASSES } from './undici.ts';

export const OWN_GLOBALS = [
  ...'process console crypto fetch navigator performance PerformanceObserver babelHelpers'.split(' '),
  ...UNDICI_CLASSES,
];

export function createGlobals(life: Life, getBuiltin: GetBuiltin): GuestGlobals {
  const { guest } = life;
  const globals = Object.create(null) as GuestGlobals;
  const values = {
    process: guest.process,
    console: guest.console,
    ...createPerformance(guest),
    babelHelpers: DECORATOR_HELPERS,
    navigator: { hardwareConcurrency: 1, language: 'en-US', platform: 'linux', userAgent: 'Node.js' },
    fetch: createFetch(guest, getBuiltin),
  };
  for (const [name, value] of Object.entries(values)) define(globals, name, { value, writable: true });
  define(globals, 'crypto', { get: () => getBuiltin('crypto').webcrypto });
  defineUndiciClasses(globals, UNDICI_CLASSES, guest, getBuiltin);
  guest.globals = globals;
  return globals;
}

function define(target: object, name: PropertyKey, descriptor: PropertyDescriptor): void {
  Object.defineProperty(target, name, { ...descriptor, configurable: true, enumerable: true });
}
