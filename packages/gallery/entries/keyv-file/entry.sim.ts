// Checks that an acknowledged value has been written to the file.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const save = (key: string) => fetch(`http://app/${key}`, { method: 'PUT', body: 'hello' });

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: [],
    test: { clients: 1, steps: 1 },
    workload: {
      async saveTwo({ random }) {
        // keyv-file starts writing 100 ms after a change, so send the second value at about that time.
        const replies = await Promise.all([save('name'), sleep(random.int(98, 102), 'address').then(save)]);
        assert.ok(replies.every(({ ok }) => ok));
        const address = await (await fetch('http://app/address')).text();
        assert.ok(address === 'hello', 'the address was acknowledged but is not in the file');
      },
    },
  });

export const published = scenario('keyv-file');

export const control = scenario('keyv-file/control', {
  patch: {
    'keyv-file/lib/index.js': {
      'if (this._savePromise) {':
        'if (this.isWriting) return this._savePromise.catch(() => {}).then(() => this.save()); ' +
        'if (this._savePromise) {',
      'this.saveToDisk()': 'this.isWriting = true; this.saveToDisk()',
      'this._savePromise = void 0;': 'this._savePromise = undefined; this.isWriting = false;',
    },
  },
});
