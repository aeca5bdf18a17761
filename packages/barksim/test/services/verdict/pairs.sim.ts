/** The scenarios of each export differ only in their style. */
import assert from 'node:assert/strict';
import { defineScenario, type ScenarioOptions } from '@barksim/authoring';
import { nodeProcess, type StepContext } from '@barksim/services';

type Options = Omit<ScenarioOptions<any, any>, 'name'>;

const service = (role: string) => nodeProcess('test/services/verdict/service.mjs', { args: [role] });
const variants = (group: string, all: readonly Options[]) =>
  all.map((options, at) => defineScenario({ name: `${group}-${at}`, ...options }));

const saved: string[] = [];

const writeTo =
  (host: string) =>
  async ({ id }: StepContext) => {
    if ((await fetch(`http://${host}/ids/${id}`, { method: 'PUT' })).ok) saved.push(id);
  };

async function isLost(id: string, host = 'ledger'): Promise<boolean> {
  const response = await fetch(`http://${host}/ids/${id}`);
  return response.ok && (await response.text()) === 'false';
}

async function checkSaved(id: string): Promise<void> {
  if (await isLost(id)) throw new Error(`${id} is lost`);
}

const reading = (read: (context: StepContext) => unknown): Options => ({
  nodes: { ledger: service('ledger') },
  workload: { write: writeTo('ledger'), read },
});

export const comment = variants('comment', [
  reading(({ id }) => fetch(`http://ledger/dis/${id}`)),
  reading(async ({ id }) => {
    // This is never a 404.
    await fetch(`http://ledger/dis/${id}`);
  }),
]);

export const thrown = variants('throw', [
  reading(async ({ random }) => {
    if (await isLost(random.pick(saved))) throw new Error('it is lost');
  }),
  reading(({ random }) => checkSaved(random.pick(saved))),
  reading(async ({ random }) => {
    if (await isLost(random.pick(saved))) throw Error('fetch failed');
  }),
]);

export const assertions = variants('assert', [
  reading(async ({ random }) => assert(!(await isLost(random.pick(saved))))),
  reading(async ({ random }) => {
    const id = random.pick(saved);
    assert.notEqual(await (await fetch('http://ledger/ids/id0')).text(), 'true');
    assert(!(await isLost(id)));
  }),
]);

export const route = variants(
  'route',
  ['clock', 'watch'].map((product) => ({
    nodes: { shop: service('shop'), backend: service('backend') },
    workload: { buy: () => fetch(`http://shop/products/${product}`, { method: 'POST' }) },
  })),
);

export const timer = variants(
  'timer',
  ['poller', 'tidy-poller'].map((role) => ({
    nodes: { poller: service(role), backend: service('backend') },
    faults: { kinds: ['crash'], on: ['backend'] },
  })),
);

export const gateway = variants(
  'gateway',
  ['ledger', 'gateway'].map((host) => ({
    nodes: { ledger: service('ledger'), [host]: service(host) },
    workload: { write: writeTo(host) },
    async finalCheck() {
      for (const id of saved) assert(!(await isLost(id, host)));
    },
    recoversWithin: '10s',
  })),
);
