import { eventually, nodeProcess } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('metrics', 'metrics/app.mjs', (app) => ({
  nodes: { collector: nodeProcess('metrics/collector.mjs'), app: nodeProcess(app) },
  checks: [
    eventually('metrics arrive', ({ collector }) => !collector.state.exposed.isSilent || 'no metrics for 3 seconds'),
  ],
}));
