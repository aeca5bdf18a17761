import { defineScenario } from 'barksim';
import { mysqlServer } from 'barksim/servers';
import mysql from 'mysql2/promise';

let pool;

function execute(sql, values = []) {
  pool ??= mysql.createPool({ uri: 'mysql://root@db/test', connectTimeout: 1000 });
  return pool.execute({ sql, timeout: 1000 }, values);
}

// BARKSIM_MYSQL chooses between MariaDB and MySQL.
export default defineScenario({
  name: 'mysql',
  nodes: { db: mysqlServer({ sql: 'real-servers/lib/mysql-items.sql' }) },
  faults: ['crash', 'partition', 'pause', 'terminated-sessions'],
  test: { steps: 12 },
  workload: {
    add: ({ id, attempt }) => attempt(() => execute('insert into item (id) values (?)', [id])),
    touch: ({ attempt }) => attempt(() => execute('update item set added = sysdate(6) where rand() < 0.5')),
  },
  finalCheck: () => execute('select * from item'),
});
