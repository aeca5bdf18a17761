import { nodeProcess, stub } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('flags', 'flags/app.mjs', (app) => ({
  nodes: {
    database: nodeProcess('lib/database.mjs', SAVES_FILES),
    app: nodeProcess(app),
    operator: stub('flags/operator.mjs'),
  },
}));
