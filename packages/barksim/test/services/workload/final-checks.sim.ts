/** Final checks that judge something, and some that do not. This file runs again inside each of their runs. */
import assert from 'node:assert/strict';
import { defineScenario, type ScenarioOptions } from '@barksim/authoring';
import { nodeProcess } from '@barksim/services';

const added: string[] = [];
const list = (signal: AbortSignal | null = null): Promise<Response> => fetch('http://store/ready', { signal });
const has = async (id: string): Promise<boolean> => (await (await list()).text()).includes(`"${id}"`);

function store(name: string, options: Partial<ScenarioOptions<any, any>>) {
  return defineScenario({
    name,
    nodes: { store: nodeProcess('test/services/workload/store.mjs') },
    faults: [],
    test: { steps: 4 },
    workload: {
      async add({ id }) {
        await fetch('http://store/add', { method: 'POST', body: id });
        added.push(id);
      },
    },
    ...options,
  });
}

async function allAreKept(): Promise<void> {
  for (const id of added) assert.ok(await has(id));
}

export const strict = store('strict', { finalCheck: allAreKept });
export const withoutReads = store('without-reads', { finalCheck: () => assert.ok(added.length > 0) });
const blindCheck = (): Promise<void> => has('id1').then(() => {});
export const blind = store('blind', { finalCheck: blindCheck });
export const strictlyBlind = store('strictly-blind', { finalCheck: blindCheck, rules: { failOnWarnings: true } });
export const draining = store('draining', {
  test: { steps: 60 },
  async finalCheck() {
    while (added.length > 0) assert.ok(await has(added.pop()!));
  },
});
export const readOnly = store('read-only', {
  workload: { read: () => has('id1').then(() => {}) },
  finalCheck: () => list(),
});
export const unreadBody = store('unread-body', { finalCheck: async () => assert.ok((await list()).json()) });
// oxlint-disable-next-line typescript/no-misused-promises -- the mistake under test
export const asyncEvery = store('async-every', { finalCheck: async () => (await has('id1')) && added.every(has) });
export const aborting = store('aborting', {
  async finalCheck() {
    const controller = new AbortController();
    await allAreKept();
    list(controller.signal).catch(() => {});
    controller.abort();
  },
});

let tries = 0;
export const failingOnce = store('failing-once', {
  finalCheck() {
    tries += 1;
    return Promise.all([has('id1'), tries > 1 || Promise.reject(new Error('not yet'))]).catch(() => false);
  },
});

let isPolling = false;
export const besidePoller = store('beside-poller', {
  setup: () => void setInterval(() => void (isPolling && list()), 50),
  async finalCheck() {
    isPolling = true;
    // Returns just when the poller has sent a request.
    await new Promise<void>((resolve) => {
      const { fetch } = globalThis;
      globalThis.fetch = (...args) => (resolve(), fetch(...args));
    });
    isPolling = false;
  },
});
