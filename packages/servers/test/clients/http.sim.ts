/** This file is reloaded inside each run. */
import { defineScenario } from '@barksim/authoring';
import { httpKeyValue, nodeProcess } from '@barksim/services';
import { BEHAVIORS } from './broken-servers.mjs';

export const scenarios = BEHAVIORS.map((BEHAVIOR, position) =>
  defineScenario({
    name: `store-${position}`,
    nodes: { store: nodeProcess('test/clients/http-server.mjs', { env: { BEHAVIOR } }) },
    faults: [],
    recoversWithin: '5s',
    ...httpKeyValue({ write: 'PUT store:80/{key} {value}', read: 'GET store:80/{key}', maxValueBytes: 0 }),
  }),
);
