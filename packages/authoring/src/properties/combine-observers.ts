/** The engine calls one observer. A scenario may have several. */
import { ContractError, type Observer } from '@barksim/sim-core';

const REQUIRED = ['afterEvent', 'save', 'load'] as const;

/** Returns an observer that calls all of these, in order. Throws ContractError if one lacks a required method. */
export function combineObservers(observers: readonly Observer[]): Observer {
  for (const observer of observers) {
    const missing = REQUIRED.find((method) => typeof observer?.[method] !== 'function');
    if (missing !== undefined)
      throw new ContractError(`an observer has no method ${missing}(): expected at least ${REQUIRED.join(', ')}`);
  }
  if (observers.length === 1) return observers[0]!;
  return {
    afterEvent(node) {
      for (const observer of observers) observer.afterEvent(node);
    },
    afterAbort(node) {
      for (const observer of observers) observer.afterAbort?.(node);
    },
    onSend(from, to, message) {
      for (const observer of observers) observer.onSend?.(from, to, message);
    },
    onBoot(node) {
      for (const observer of observers) observer.onBoot?.(node);
    },
    atTheEnd() {
      for (const observer of observers) observer.atTheEnd?.();
    },
    countChecks: () => Object.assign({}, ...observers.map((observer) => observer.countChecks?.())),
    save: () => observers.map((observer) => observer.save()),
    load(saved: readonly unknown[]) {
      for (const [position, observer] of observers.entries()) observer.load(saved[position]);
    },
  };
}
