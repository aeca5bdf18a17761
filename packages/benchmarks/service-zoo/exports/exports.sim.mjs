import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const exported = [];

async function create(id, count) {
  const rows = Array.from({ length: count }, (_, number) => [id, number]);
  await request('PUT', `http://exports/exports/${id}`, rows);
  exported.push({ id, csv: `${rows.join('\n')}\n` });
}

async function download({ id, csv }) {
  assert.equal((await request('GET', `http://storage/${id}.csv`)).body, csv, `the export ${id} lacks rows`);
}

export const [bug, control] = withControl('exports', 'exports/exports.mjs', (service) => ({
  nodes: { storage: nodeProcess('exports/storage.mjs', SAVES_FILES), exports: nodeProcess(service) },
  workload: {
    create: ({ id, random }) => create(id, random.int(1, 5)),
    download: ({ random }) => download(random.pick(exported)),
  },
  async finalCheck() {
    for (const each of exported) await download(each);
  },
}));
