import assert from 'node:assert/strict';
import { nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

async function find(word) {
  assert.deepEqual((await request('GET', `http://search/words/${word}`)).body, [`${word}.html`]);
}

export const [bug, control] = withControl('search', 'search/search.mjs', (search) => ({
  nodes: { index: stub('search/index.mjs'), search: nodeProcess(search) },
  workload: { find: ({ random }) => find(random.pick(['tea', 'coffee', 'milk'])) },
  finalCheck: () => find('tea'),
}));
