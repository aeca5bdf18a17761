// Asks both servers for times and random values while they crash. `--strict` compares two runs of each seed.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import net from 'node:net';
import { defineScenario } from 'barksim';
import { postgresServer, redisServer } from 'barksim/servers';
import pg from 'pg';

const added = [];
let pool;

async function askRedis(command) {
  const socket = net.connect(6379, 'redis');
  socket.write(`${command}\r\n`);
  await once(socket, 'data', { signal: AbortSignal.timeout(1000) }).finally(() => socket.destroy());
}

export default defineScenario({
  name: 'servers',
  nodes: { db: postgresServer(), redis: redisServer() },
  faults: ['crash', 'terminated-sessions'],
  test: { steps: 10 },
  async setup() {
    pool = new pg.Pool({ host: 'db', user: 'postgres', query_timeout: 1000 }).on('error', () => {});
    await pool.query('create table item (id text)');
  },
  workload: {
    async add({ id, attempt }) {
      await attempt(() => pool.query('insert into item values ($1) returning now(), gen_random_uuid()', [id]));
      added.push(id);
    },
    info: ({ attempt }) => attempt(() => askRedis('INFO')),
  },
  async finalCheck() {
    const { rowCount } = await pool.query('select from item where id = any($1)', [added]);
    assert.equal(rowCount, added.length);
  },
});
