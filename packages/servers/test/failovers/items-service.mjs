/** Inserts items into PostgreSQL. It switches to the next host in `HOSTS` after `PATIENCE` consecutive errors. */
import http from 'node:http';
import pg from 'pg';

const options = { user: 'postgres', query_timeout: 1_000, connectionTimeoutMillis: 1_000 };
const pools = process.env.HOSTS.split(',').map((host) => new pg.Pool({ ...options, host }).on('error', () => {}));
let errors = 0;

http
  // oxlint-disable-next-line typescript/no-misused-promises -- the handler catches its errors
  .createServer(async (request, response) => {
    try {
      await pools[0].query('insert into item values ($1) on conflict do nothing', [request.url]);
      errors = 0;
    } catch {
      errors += 1;
      if (errors % Number(process.env.PATIENCE) === 0) pools.push(pools.shift());
      response.statusCode = 503;
    }
    response.end();
  })
  .listen(80);
