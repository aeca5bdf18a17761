import { nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('flags', 'flags/app.mjs', (app) => ({
  nodes: {
    database: nodeProcess('lib/database.mjs'),
    app: nodeProcess(app),
    operator: nodeProcess('flags/operator.mjs'),
  },
}));
