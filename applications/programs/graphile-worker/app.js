import { run } from 'graphile-worker';
import { keepTrying } from '../../shared/keep-trying.mjs';
import { createPool } from '../../shared/pool.mjs';
import { serveGracefully } from '../../shared/serve.mjs';
import { placeOrders, ship } from '../../shared/shop.mjs';

const pool = createPool();
const taskList = { ship: (payload, { job }) => ship(pool, payload, job.attempts) };

await keepTrying(() => run({ pgPool: pool, concurrency: 3, taskList }));

const addJob = (client, payload) => client.query("select graphile_worker.add_job('ship', $1)", [payload]);

serveGracefully(() => placeOrders(pool, addJob));
