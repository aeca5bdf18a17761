import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const saved = [];

async function add(id) {
  await request('PUT', `http://contacts/contacts/${id}`, `${id}@example.com`);
  saved.push(id);
}

async function read(id) {
  assert.equal((await request('GET', `http://contacts/contacts/${id}`)).body, `${id}@example.com`);
}

export const [bug, control] = withControl('contacts', 'contacts/contacts.mjs', (contacts) => ({
  nodes: { database: nodeProcess('lib/database.mjs', SAVES_FILES), contacts: nodeProcess(contacts) },
  setup: () => add('owner'),
  workload: { add: ({ id }) => add(id), read: ({ random }) => read(random.pick(saved)) },
  async finalCheck() {
    for (const id of saved) await read(id);
  },
}));
