import { defineScenario } from 'barksim';
import { postgresServer } from 'barksim/servers';
import { query } from './lib/postgres-client.mjs';

export default defineScenario({
  name: 'postgres-standby',
  nodes: { db: [2, postgresServer({ sql: 'real-servers/lib/items.sql', replication: true })] },
  faults: { kinds: ['crash', 'partition', 'pause'], timeouts: ['1s'] },
  test: { steps: 12 },
  workload: {
    add: ({ id, attempt }) => attempt(() => query('db1', 'insert into item values ($1)', [id])),
    list: ({ attempt }) => attempt(() => query('db2', 'select * from item')),
  },
  async finalCheck() {
    await query('db2', 'select pg_promote() where pg_is_in_recovery()');
    await query('db2', 'delete from item returning *');
  },
});
