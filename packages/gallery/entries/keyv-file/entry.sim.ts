import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: [],
  });

export const published = scenario('keyv-file');

export const control = scenario('keyv-file/control', {
  patch: {
    'keyv-file/lib/index.js': {
      'if (this._savePromise) {':
        'if (this.isWriting) return this._savePromise.catch(() => {}).then(() => this.save()); if (this._savePromise) {',
      'this.saveToDisk()': 'this.isWriting = true; this.saveToDisk()',
      'this._savePromise = void 0;': 'this._savePromise = undefined; this.isWriting = false;',
    },
  },
});
