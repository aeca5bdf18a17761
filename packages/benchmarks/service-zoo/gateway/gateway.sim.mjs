import { nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('gateway', 'gateway/gateway.mjs', (gateway) => ({
  nodes: {
    reports: nodeProcess('gateway/reports.mjs'),
    gateway: nodeProcess(gateway),
    analyst: nodeProcess('gateway/analyst.mjs'),
  },
}));
