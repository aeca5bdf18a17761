/**
 * A test file that runs again as a simulated process, to get the store that it passes to `durabilityTest`. Its own copy of
 * the store would keep its memory after a crash, and use the real disk.
 */
import { createInert } from '../tester/inert.ts';
import type { DurabilityTest } from './assert-durable.ts';
import type { Store } from './durability-run.ts';

/** Returns the test `name` in this file. */
export function findInTestFile(file: string, name: string): Pick<DurabilityTest, 'file' | 'substitute' | 'findStore'> {
  const stores = new Map<string, Store>();
  const add = (title: string, store: Store): unknown => stores.set(title, store);
  const describe = createInert({ onCall: (args) => args.findLast((each) => typeof each === 'function')?.() });
  const substitutes = new Map([
    ['vitest', createInert({ members: { describe, suite: describe } })],
    ['barksim', createInert()],
    ['barksim/vitest', createInert({ members: { durabilityTest: Object.assign(add, { only: add, skip: add }) } })],
  ]);
  const findStore = (): Store => {
    const store = stores.get(name);
    if (store !== undefined) return store;
    throw new Error(`${file} did not call durabilityTest('${name}') again; expected a call that depends on nothing`);
  };
  return { file, substitute: (specifier) => substitutes.get(specifier), findStore };
}
