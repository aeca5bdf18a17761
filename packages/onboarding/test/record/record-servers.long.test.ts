/** Tests `barksim record` with temporary servers and real test runners. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { linkPackages } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support files have no package entry point
import { needPostgres, needRedis } from '../../../servers/test/installed-servers.ts';
import { runRecord } from '../support/commands.ts';
import { installVitest, read } from '../support/project-folder.ts';
import { createProject, readEntries, record, write, writeScenario } from '../support/shop-project.ts';

const SCHEMA = `
  create table customers (
    id int generated always as identity primary key,
    name text unique,
    size int generated always as (length(name)) stored);
  create table orders (id serial primary key, customer int references customers);
  create table refunds (of_order int references orders);`;
const DATABASE = "db: postgresServer({ sql: 'schema.sql' })";

beforeEach((context) => {
  needPostgres(context);
  createProject();
  write('schema.sql', SCHEMA);
});

describe('barksim record', () => {
  it('saves rows that load after the migrations, even if tests truncate their tables', async () => {
    writeScenario(DATABASE);
    const { stdout } = await record(
      `await pool.query("insert into customers (name) values ('nobody'); update customers set name = 'O''Néil'");
      await post('/orders', { customer: 1 });
      await pool.query('insert into refunds values (1); update orders set customer = null; ' +
        'create table extra (a int); insert into extra values (1)');
      await pool.query('truncate customers restart identity cascade');
      await pool.query("insert into customers (name) values ('bob'), ($1)", [process.env.CI_TOKEN]);
      await post('/orders', { customer: 2 });`,
      { env: { CI_TOKEN: 'token-of-the-shell' } },
    );
    for (const line of [
      '2 rows',
      'customers: an earlier row',
      'refunds: a foreign key',
      'orders: the tests changed',
      'extra: the scenario',
    ])
      expect(stdout).toContain(line);

    write('loaded.sql', read('sim/service.sql'));
    writeScenario("db: postgresServer({ sql: ['schema.sql', 'loaded.sql', 'sim/service.sql'] })");
    const again = await record(`
      await post('/login');
      await pool.query("insert into customers (name) values ('new')");
      const { rows: customers } = await pool.query('select * from customers order by id');
      console.log(customers.map(({ id, name }) => id + ' ' + name).join());`);
    expect(again.stdout).toContain("1 O'Néil,2 masked-credential-0001,3 new");
    expect(read('sim/service.sql')).not.toContain('insert into');
  });

  it('saves rows from a separate test process, but not background writes by the service', async () => {
    writeScenario(DATABASE);
    write(
      'client.mjs',
      `import { pool } from './shop.mjs';
      await pool.query("insert into customers (name) values ('of the test')");
      await fetch(process.argv[2]);`,
    );
    await record(`
      import { spawn } from 'node:child_process';
      await pool.query("insert into customers (name) values ('of the service')");
      spawn(process.execPath, ['client.mjs', url + '/logo']);`);
    expect(read('sim/service.sql').match(/of the (test|service)/g)).toEqual(['of the test']);
  });

  it('accepts any PostgreSQL host, user and database, even after the system clock changes', async () => {
    vi.spyOn(performance, 'timeOrigin', 'get').mockReturnValue(performance.timeOrigin + 60_000);
    writeScenario(DATABASE);
    const { stdout } = await record(`
      import pg from 'pg';
      for (const host of ['localhost', 'db.example.com', '192.0.2.1', '/var/run/postgresql'])
        await new pg.Pool({ host, user: 'ann', database: 'shop_test', allowExitOnIdle: true })
          .query('insert into customers (name) values ($1)', [host]);
      await post('/login');`);
    expect(stdout).toContain('4 rows');
    expect(stdout).toMatch(/with 0 successful writes.*If your tests mock the database/s);
  });

  it('counts a write only if it commits a changed row', async () => {
    writeScenario(DATABASE);
    const { stdout } = await record(`
      import { app } from './shop.mjs';
      app.post('/sql', async ({ body }, response) => response.json((await pool.query(body[0])).rows));
      await post('/orders');
      for (const sql of ['select 1', 'update orders set id = id', 'delete from orders', 'delete from orders'])
        await post('/sql', [sql]);
      for (const end of ['rollback', 'rollback to a; commit', 'commit'])
        await post('/sql', ['begin; savepoint a; insert into orders default values; ' + end]);`);
    expect(stdout).toContain('8 requests, with 3 successful writes.');
  });

  it('saves emails and starts Redis', async (context) => {
    needRedis(context);
    writeScenario('cache: redisServer(), mail: smtpServer({ port: 1025 })');
    const { stdout, stderr } = await record("await post('/invitations'); await post('/visits');");
    expect(stdout).toContain('2 requests, with 1 successful write.');
    expect(stderr).toContain('Mail to ann@example.com: Welcome\n  Hello');
    expect(readEntries()).toMatchObject([
      { _mails: [{ to: ['ann@example.com'], subject: 'Welcome' }] },
      { response: { content: { text: ':1\r\n' } } },
    ]);
  });

  it.for(['forks', 'threads'])('records Vitest %s even if a script replaces NODE_OPTIONS', async (pool) => {
    for (const name of ['a', 'b'])
      write(
        `${name}.test.mjs`,
        "import { post } from './shop.mjs'; test('echo', () => post('/echo', [process.env.NODE_ENV]));",
      );
    installVitest();
    await runRecord(['sh', '-c', `NODE_OPTIONS=--no-warnings node_modules/.bin/vitest run --globals --pool ${pool}`]);
    expect(readEntries().map(({ request }) => request.postData.text)).toEqual(['["test"]', '["test"]']);
  });

  it('does not mistake a server for a mock if a test calls it in a callback from an earlier request', async () => {
    await record(`
      import http from 'node:http';
      const first = http.createServer((request, response) => response.end(() => post('/login'))).listen(0).unref();
      await fetch('http://localhost:' + first.address().port);`);
    expect(readEntries()).toHaveLength(2);
  });

  it("records Fastify's inject", async () => {
    linkPackages(['fastify']);
    await record(`
      import fastify from 'fastify';
      await fastify()
        .post('/twice', async ({ body }) => [...body, ...body])
        .inject({ method: 'POST', url: '/twice', body: [1] });`);
    expect(readEntries()).toMatchObject([
      {
        request: { postData: { text: '[1]' } },
        response: { status: 200, content: { text: '[1,1]', mimeType: expect.stringContaining('json') } },
      },
    ]);
  });
});
