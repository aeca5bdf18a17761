import { nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('gateway', 'gateway/gateway.mjs', (gateway) => ({
  rules: { failOnWarnings: true },
  nodes: {
    reports: stub('gateway/reports.mjs'),
    gateway: nodeProcess(gateway),
    analyst: stub('gateway/analyst.mjs'),
  },
}));
