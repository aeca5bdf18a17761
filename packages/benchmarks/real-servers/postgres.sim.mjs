import { defineScenario } from 'barksim';
import { postgresServer } from 'barksim/servers';
import { query } from './lib/postgres-client.mjs';

export default defineScenario({
  name: 'postgres',
  nodes: { db: postgresServer({ sql: 'real-servers/lib/items.sql' }) },
  faults: ['crash', 'partition', 'pause', 'terminated-sessions'],
  test: { steps: 12 },
  workload: {
    add: ({ id, attempt }) => attempt(() => query('db', 'insert into item values ($1) returning *', [id])),
    touch: ({ attempt }) => attempt(() => query('db', 'update item set added = clock_timestamp() returning random()')),
  },
  finalCheck: () => query('db', 'select * from item'),
});
