import { PgBoss } from 'pg-boss';
import { keepTrying } from '../../shared/keep-trying.mjs';
import { PG_OPTIONS } from '../../shared/pg-options.mjs';
import { createPool } from '../../shared/pool.mjs';
import { serveGracefully } from '../../shared/serve.mjs';
import { placeOrders, ship } from '../../shared/shop.mjs';

const pool = createPool();
const boss = new PgBoss(PG_OPTIONS).on('error', (error) => console.log(`pg-boss: ${error.message}`));

await keepTrying(() => boss.start());
await keepTrying(() => boss.createQueue('ship', { retryLimit: 100 }));
const options = { includeMetadata: true, localConcurrency: 3, pollingIntervalSeconds: 1 };
await keepTrying(() => boss.work('ship', options, ([job]) => ship(pool, job.data, job.retryCount + 1)));

function addJob(client, payload) {
  return boss.send('ship', payload, { db: { executeSql: (text, values) => client.query(text, values) } });
}

serveGracefully(() => placeOrders(pool, addJob));
