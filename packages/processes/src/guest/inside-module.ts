/** The implementation of `barksim/inside` for a simulated process. */
import { aboutThrow, copyData, EXPOSED, readAlways, ScenarioError, type HistoryWriter } from '@barksim/sim-core';
import type { Inside } from '../inside.ts';
import { currentStack, locateCaller, placeInStack } from '../source-positions.ts';
import type { Guest } from './guest.ts';

const locate = (): string | undefined => locateCaller(currentStack());

export function createInside(guest: Guest): Inside {
  /** Ends the run with a usage error. The program cannot catch it. */
  const refuse = (problem: string): never =>
    guest.use(() => {
      throw new ScenarioError(problem, locate());
    });
  const endOperation = (record: (history: HistoryWriter) => void): void =>
    guest.use(({ history }) => {
      // A real process would only get here once its `fsyncSync` calls have returned.
      if (guest.syncs.isBlocked) guest.probe.finishBlockingSyncs();
      record(history);
    });
  return {
    // Copy the data, because the engine holds on to it and the program might modify it later.
    history: {
      invoke(operation) {
        guest.probe.countAction();
        return guest.use(({ history }) => history.invoke(copyData(operation, 'operation')));
      },
      ok: (id, result) => endOperation((history) => history.ok(id, copyData(result, 'result'))),
      fail: (id, reason) => endOperation((history) => history.fail(id, reason)),
      unknown: (id, reason) => guest.use(({ history }) => history.unknown(id, reason)),
    },
    always(condition, name, seen) {
      guest.probe.countAction();
      guest.use(() => {
        const wrong = readAlways(condition, name, seen, locate);
        const about = wrong === undefined ? undefined : aboutThrow(placeInStack(currentStack()));
        guest.probe.always(wrong === undefined, name, name, wrong ?? '', about);
      });
    },
    async attempt<Result>(call: () => Result): Promise<Awaited<Result>> {
      if (typeof call !== 'function') refuse('attempt() takes a function, as in attempt(() => client.call())');
      try {
        return await call();
      } catch (error) {
        guest.listener.onAttemptFailed?.(error);
        throw error;
      }
    },
    sometimes(name, ...others: unknown[]) {
      if (typeof name !== 'string' || others.length > 0)
        refuse("sometimes() takes only a name, as in `if (condition) sometimes('name')`");
      guest.use(({ probe }) => probe.sometimes(name));
    },
    expose(name, read) {
      if (typeof name !== 'string' || typeof read !== 'function')
        refuse("expose() takes a name and a function, as in expose('name', () => value)");
      guest.probe.countAction();
      guest.probe.sometimes(EXPOSED + name);
      const stack = guest.exposed.has(name) ? '' : currentStack();
      guest.exposed.set(name, { read, locate: () => locateCaller(stack) });
    },
  };
}
