import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

/** Retries a setup call, because a cluster opens its ports before it has elected a leader. */
export async function retry(call, triesLeft = 30) {
  try {
    await call();
  } catch (error) {
    if (triesLeft === 0) throw error;
    await sleep(500);
    await retry(call, triesLeft - 1);
  }
}

/** Checks that no acknowledged id is lost. `add(id, random)` stores an id, and `list()` returns all stored ids. */
export function acknowledgedSet({ add, list }) {
  const acknowledged = [];
  return {
    workload: {
      async add({ id, random, attempt }) {
        await attempt(() => add(id, random));
        acknowledged.push(id);
      },
    },
    async finalCheck() {
      const expected = [...acknowledged];
      const stored = await list();
      const lost = expected.filter((id) => !stored.includes(id));
      assert.ok(lost.length === 0, `acknowledged writes are lost: ${lost.join(', ')}`);
    },
    recoversWithin: '1m',
  };
}
