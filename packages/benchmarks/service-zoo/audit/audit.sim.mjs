import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const confirmed = [];

async function list() {
  const expected = [...confirmed];
  const { body } = await request('GET', 'http://audit/entries');
  const ids = new Set(body.map((entry) => entry.id));
  for (const id of expected) assert.ok(ids.has(id), `the entry ${id} is lost`);
}

export const [bug, control] = withControl('audit', 'audit/audit.mjs', (audit) => ({
  // The service exits if it cannot open its log.
  nodes: { audit: nodeProcess(audit, { onError: 'restart' }) },
  workload: {
    async record({ id, client }) {
      await request('POST', 'http://audit/entries', { id, actor: `user${client}@example.com`, action: 'sign-in' });
      confirmed.push(id);
    },
    list,
  },
  finalCheck: list,
}));
