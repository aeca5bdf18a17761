import assert from 'node:assert/strict';
import { nodeProcess } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

async function show(day) {
  assert.deepEqual((await request('GET', `http://calendar/meetings/${day}`)).body, [`standup on ${day}`]);
}

export const [bug, control] = withControl('calendar', 'calendar/calendar.mjs', (calendar) => ({
  nodes: { provider: nodeProcess('calendar/provider.mjs', SAVES_FILES), calendar: nodeProcess(calendar, SAVES_FILES) },
  workload: { show: ({ random }) => show(random.pick(['monday', 'tuesday', 'friday'])) },
  finalCheck: () => show('monday'),
}));
