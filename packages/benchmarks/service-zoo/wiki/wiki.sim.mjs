import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const saved = [];

async function write(id) {
  await request('PUT', `http://wiki/pages/${id}`, `text of ${id}`);
  saved.push(id);
}

async function read(id) {
  assert.equal((await request('GET', `http://wiki/pages/${id}`)).body, `text of ${id}`, `the page ${id} is lost`);
}

export const [bug, control] = withControl('wiki', 'wiki/wiki.mjs', (wiki) => ({
  nodes: { wiki: nodeProcess(wiki, SAVES_FILES) },
  setup: () => write('home'),
  workload: { write: ({ id }) => write(id), read: ({ random }) => read(random.pick(saved)) },
  async finalCheck() {
    for (const id of saved) await read(id);
  },
}));
