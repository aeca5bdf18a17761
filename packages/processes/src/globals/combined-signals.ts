/**
 * Releases `AbortSignal.any` signals when their process exits. Node.js keeps these signals alive as long as they have a
 * listener, which would leak the whole run.
 */
import { getEventListeners } from 'node:events';
import { findCurrentGuest } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';
import { memoize } from '../memoize.ts';

const realAny = AbortSignal.any.bind(AbortSignal);

function removeListeners(signal: AbortSignal): void {
  for (const listener of getEventListeners(signal, 'abort'))
    for (const capture of [false, true]) signal.removeEventListener('abort', listener as () => void, { capture });
}

const signalsOf = memoize((guest: Guest) => {
  const signals: AbortSignal[] = [];
  guest.handles.add({ keepsRunning: false, dispose: () => signals.forEach(removeListeners) });
  return signals;
}, new WeakMap());

/** Calls `AbortSignal.any`, and remembers the signal so that its listeners can be removed when the process exits. */
export function combineSignals(signals: AbortSignal[]): AbortSignal {
  const signal = realAny(signals);
  const guest = findCurrentGuest();
  if (guest !== null) signalsOf(guest).push(signal);
  return signal;
}
