import { eventually, nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('metrics', 'metrics/app.mjs', (app) => ({
  nodes: { collector: nodeProcess('metrics/collector.mjs'), app: nodeProcess(app) },
  checks: [
    eventually('metrics arrive', ({ collector }) => !collector.state.exposed.isSilent || 'none for three seconds'),
  ],
}));
