import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

export const [bug, control] = withControl('usage', 'usage/usage.mjs', (usage) => ({
  nodes: { meter: nodeProcess('usage/meter.mjs', SAVES_FILES), usage: nodeProcess(usage, SAVES_FILES) },
  workload: {
    use: ({ random }) => request('POST', 'http://meter/records', random.int(1, 9)),
    read: () => request('GET', 'http://usage/total'),
  },
  async finalCheck() {
    const { body: records } = await request('GET', 'http://meter/records/0');
    const used = records.reduce((sum, { units }) => sum + units, 0);
    const { body: total } = await request('GET', 'http://usage/total');
    assert.equal(total, used, `the total is ${total}, but ${used} units were used`);
  },
}));
