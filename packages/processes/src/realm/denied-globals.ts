/** Blocks the globals that `confinement/globals.ts` lists as refused, or doesn't list at all. */
import { findDenials, namesIn, refusalOf } from '../confinement/classification.ts';
import { GLOBALS } from '../confinement/globals.ts';
import { findCurrentGlobals } from '../guest/current-guest.ts';

const REFUSED: ReadonlySet<string> = new Set(namesIn(GLOBALS.refused));

/** Replaces unsupported globals with stubs that throw. Returns a function that restores them after the run. */
export function denyGlobals(): () => void {
  const refusals = new Map<string, unknown>();
  for (const denial of findDenials(globalThis, GLOBALS)) {
    const { name } = denial;
    const advice = name === 'PerformanceMark' ? 'use `performance.mark`' : denial.advice;
    refusals.set(name, refusalOf(`the global ${name}`, { ...denial, advice }));
  }
  // Make `localStorage` behave as it does in Node.js without `--localstorage-file`.
  if ('localStorage' in globalThis) refusals.set('localStorage', undefined);
  const originals = [...refusals].map(([name, refusal]) => [name, hide(name, refusal)] as const);
  return () => {
    for (const [name, original] of originals) Object.defineProperty(globalThis, name, original);
  };
}

/**
 * Hides a global from simulated processes, and returns its original descriptor. If the scenario or a test added the
 * global, code outside those processes, such as a check, can still read it.
 */
function hide(name: string, refusal: unknown): PropertyDescriptor {
  const original = Object.getOwnPropertyDescriptor(globalThis, name)!;
  const get = (): unknown => {
    const globals = findCurrentGlobals();
    if (globals !== undefined) return Object.hasOwn(globals, name) ? Reflect.get(globals, name) : refusal;
    return REFUSED.has(name) ? refusal : (original.get?.call(globalThis) ?? original.value);
  };
  const set = (value: unknown): void => {
    const globals = findCurrentGlobals();
    if (globals !== undefined) Reflect.defineProperty(globals, name, { value, writable: true, configurable: true });
    else if ('value' in original) original.value = value;
  };
  Reflect.defineProperty(globalThis, name, { get, set });
  return original;
}
