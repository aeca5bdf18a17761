import { eventually, nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('scheduler', 'scheduler/scheduler.mjs', (scheduler) => ({
  nodes: {
    archive: stub('scheduler/archive.mjs'),
    scheduler: nodeProcess(scheduler, { env: { TZ: 'America/New_York' } }),
  },
  duration: '300s',
  checks: [
    eventually('the cleanup runs', ({ archive }) => !archive.state.exposed.isSilent || 'no cleanup for 90 seconds'),
  ],
}));
