/** Tests `barksim record` with a temporary MySQL or MongoDB server. */
import { beforeEach, expect, it } from 'vitest';
import { linkPackages } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support files have no package entry point
import { needMongo, needMysql } from '../../../servers/test/installed-servers.ts';
import { replaceFile } from '../../src/record/saved-files.ts';
import { at, read } from '../support/project-folder.ts';
import { createProject, record, write, writeScenario } from '../support/shop-project.ts';

const SCHEMA = `
  create table customers (
    id int auto_increment primary key, name varchar(40) unique, size int as (length(name)),
    logo blob, tags json, is_new bit, since timestamp null);
  create table orders (
    id int auto_increment primary key, customer int, foreign key (customer) references customers (id));`;
const WITH_MYSQL = `import mysql from 'mysql2/promise';
  import { app } from './shop.mjs';
  const db = await mysql.createConnection('mysql://ann:secret@db.example.com/shop_test?multipleStatements=true');
  app.post('/customers', async (_, response) =>
    response.json(await db.query("insert into customers (name) values ('served')")));`;
const WITH_MONGO = `import { MongoClient } from 'mongodb';
  import { app } from './shop.mjs';
  const client = new MongoClient('mongodb://ann:secret@db.example.com/shop-test');
  const customers = client.db().collection('customers');
  app.post('/customers', async (_, response) => response.json(await customers.insertOne({ name: 'served' })));`;

beforeEach(() => {
  createProject();
  linkPackages(['mysql2', 'mongodb']);
});

it('saves the rows that tests write to their own MySQL database, so that they load unchanged', async (context) => {
  needMysql(context);
  write('schema.sql', SCHEMA);
  writeScenario("db: mysqlServer({ sql: 'schema.sql' })");
  const { stdout, stderr } = await record(`${WITH_MYSQL}
    await db.query("set time_zone = '+02:00'; begin; insert into orders values (1, null)");
    await db.query("insert into customers set logo = x'00ff', tags = '[1]', is_new = 1, since = '2026-01-01 02:00'");
    await db.execute('update customers set name = ?', ["O'Néil\\n😀"]);
    await db.query('update orders set customer = 1; rollback');
    await post('/customers');
    await db.query("insert into orders values (2, 2); update customers set name = 'changed'");
    await db.query('insert into customers set id = 1; create table extra (a int)');
    await db.query('insert into extra values (1)');
    app.post('/clear', async (_, response) => response.json(await db.query('delete from orders')));
    app.post('/undo', async (_, response) => response.json(await db.query('begin; delete from orders; rollback')));
    for (const path of ['/login', '/undo', '/clear', '/clear']) await post(path);
    await db.end();`);
  for (const line of [
    '5 requests, with 2 successful writes',
    '2 rows',
    'customers: an earlier row',
    'orders: a foreign key',
    'customers: the tests changed',
    'extra: the scenario',
  ])
    expect(stdout + stderr).toContain(line);

  write('loaded.sql', read('sim/service.sql'));
  writeScenario("db: mysqlServer({ sql: ['schema.sql', 'loaded.sql', 'sim/service.sql'] })");
  const again = await record(`${WITH_MYSQL}
    const [[row]] = await db.query(
      'select name, hex(logo), tags, is_new + 0, hour(since) from customers join orders on customer = customers.id');
    console.log(Object.values(row).join());
    await db.end();`);
  expect(again.stdout + again.stderr).toContain("O'Néil\n😀,00FF,1,1,0");
});

it('saves the documents that tests write to their own MongoDB database, respecting unique indexes', async (context) => {
  needMongo(context);
  write('first.json', '{ "customers": [{ "name": "migrated" }] }');
  const earlier = '{\n"customers": [{ "name": "of an earlier recording" }] }';
  replaceFile(at('sim/service.documents.json'), earlier);
  writeScenario(
    "db: mongoServer({ user: 'ann', password: 'secret', documents: ['first.json', 'sim/service.documents.json'] })",
  );
  const { stdout, stderr } = await record(`${WITH_MONGO}
    console.log(JSON.stringify(await customers.distinct('name')));
    for (const name of 'abcdefgh') await client.db().createCollection(name);
    await customers.createIndex({ name: 1 }, { unique: true });
    await client.withSession((session) =>
      session.withTransaction(() => customers.insertOne({ _id: 1, name: 'ann' }, { session })));
    await customers.findOneAndUpdate({ name: 'ann' }, { $set: { since: new Date(0) } });
    await post('/customers');
    for (const name of ['served', 'migrated']) await customers.updateOne({ name }, { $set: { isAdmin: true } });
    await customers.deleteMany();
    await customers.insertOne({ name: 'ann' });
    const { upsertedId } = await customers.updateOne({ name: 'bob' }, { $inc: { visits: 1 } }, { upsert: true });
    console.log('id ' + upsertedId);
    app.post('/clear', async (_, response) => response.json(await customers.deleteMany()));
    app.post('/end/:how', ({ params }, response) => client.withSession(async (session) => {
      session.startTransaction();
      await customers.insertOne({ name: 'eve' }, { session });
      response.json(await session[params.how]());
    }));
    for (const path of ['/login', '/end/abortTransaction', '/end/commitTransaction', '/clear', '/clear'])
      await post(path);
    await client.close();`);
  for (const line of [
    '["migrated"]',
    '6 requests, with 3 successful writes',
    '2 documents',
    'customers: an earlier row',
    '2 writes to customers: the tests changed',
  ])
    expect(stdout + stderr).toContain(line);
  expect(JSON.parse(read('sim/service.documents.json')).customers).toEqual([
    { _id: 1, name: 'ann', since: { $date: '1970-01-01T00:00:00.000Z' } },
    { _id: { $oid: /id (\w+)/.exec(stdout)![1] }, name: 'bob', visits: 1 },
  ]);
});
