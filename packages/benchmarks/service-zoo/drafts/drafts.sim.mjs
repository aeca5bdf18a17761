import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const names = ['letter', 'report'];
const texts = new Set();

function write(name, text) {
  texts.add(text);
  return request('PUT', `http://drafts/drafts/${name}`, text);
}

async function read(name) {
  const { body } = await request('GET', `http://drafts/drafts/${name}`);
  assert.ok(texts.has(body), `nobody has written this ${name}: "${body}"`);
}

export const [bug, control] = withControl('drafts', 'drafts/drafts.mjs', (drafts) => ({
  nodes: { drafts: nodeProcess(drafts, SAVES_FILES) },
  async setup() {
    for (const name of names) await write(name, 'untitled');
  },
  workload: {
    write: ({ id, random }) => write(random.pick(names), `${id} `.repeat(random.int(1, 20))),
    read: ({ random }) => read(random.pick(names)),
  },
  async finalCheck() {
    for (const name of names) await read(name);
  },
}));
