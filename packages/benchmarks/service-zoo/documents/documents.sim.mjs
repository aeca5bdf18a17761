import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const names = ['plan', 'budget'];
const confirmed = { plan: 0, budget: 0 };

async function edit(name) {
  const { body } = await request('POST', `http://documents/documents/${name}/edits`);
  confirmed[name] = Math.max(confirmed[name], body);
}

async function read(name) {
  const least = confirmed[name];
  const { body } = await request('GET', `http://documents/documents/${name}`);
  assert.ok(body >= least, `${name} has revision ${body} after revision ${least} was confirmed`);
}

export const [bug, control] = withControl('documents', 'documents/documents.mjs', (documents) => ({
  nodes: { database: nodeProcess('lib/database.mjs', SAVES_FILES), documents: nodeProcess(documents) },
  async setup() {
    for (const name of names) await edit(name);
  },
  workload: { edit: ({ random }) => edit(random.pick(names)), read: ({ random }) => read(random.pick(names)) },
  async finalCheck() {
    for (const name of names) await read(name);
  },
}));
