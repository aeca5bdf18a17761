/** Serial runs with the real MySQL and MongoDB, from the finding to the debugger. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { linkPackages, workingDirectory } from '../../../../test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needMongo, needMysql } from '../../../servers/test/installed-servers.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim } from '../support/run-barksim.ts';

const SECRET = btoa('open-sesame');
const SCHEMA = `create table accounts (id int key, balance int); insert into accounts values (1, 0);
  create table deposits (id int auto_increment key);`;
const DOCUMENTS = { accounts: [{ _id: 1, balance: 0, apiKey: { $binary: { base64: SECRET, subType: '00' } } }] };

const MYSQL = {
  name: 'MySQL',
  need: needMysql,
  server: "mysqlServer({ sql: 'schema.sql' })",
  connect: "require('mysql2/promise').createPool('mysql://root@db/test')",
  racy: `const [[{ balance }]] = await db.query('select balance from accounts');
    await db.execute('update accounts set balance = ?', [balance + 5]);`,
  correct: `await db.query('update accounts set balance = balance + 5');
    await db.query('insert into deposits values ()');`,
  query: 'select id from accounts',
  result: 'id\n--\n1\n(1 row)',
};

const MONGO = {
  name: 'MongoDB',
  need: needMongo,
  server: "mongoServer({ documents: 'documents.json' })",
  connect: "new (require('mongodb').MongoClient)('mongodb://db/test').db()",
  racy: `const { balance } = await db.collection('accounts').findOne();
    await db.collection('accounts').updateOne({}, { $set: { balance: balance + 5 } });`,
  correct: `await db.collection('accounts').updateOne({}, { $inc: { balance: 5 } });
    await db.collection('deposits').insertOne({ at: new Date() });`,
  query: 'db.accounts.find({}, { _id: 1 })',
  result: '{ _id: 1 }\n(1 document)',
};

const pathOf = (name: string): string => path.join(workingDirectory(), name);

/** `deposit` is the code for a request. */
function writeProject({ server, connect }: typeof MYSQL, deposit: string): void {
  const files = {
    'schema.sql': SCHEMA,
    'documents.json': JSON.stringify(DOCUMENTS),
    'app.cjs': `const db = ${connect};
      require('http').createServer(async ({ method }, response) => {
        if (method === 'POST') { ${deposit} }
        response.end();
      }).listen(80);`,
    'bank.sim.mjs': `import { defineScenario, nodeProcess } from 'barksim';
      import { mongoServer, mysqlServer } from 'barksim/servers';
      export default defineScenario({
        name: 'bank',
        nodes: { db: ${server}, app: nodeProcess('./app.cjs') },
        workload: { deposit: () => fetch('http://app/deposits', { method: 'POST' }) },
        test: { steps: 2 },
        faults: [],
        serialRuns: true,
      });`,
  };
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(pathOf(name), text);
}

it.for([MYSQL, MONGO])(
  'finds a lost update in $name, and passes its fix',
  { timeout: 600_000 },
  async (kind, context) => {
    kind.need(context);
    installPackages();
    linkPackages(['mysql2', 'mongodb']);
    writeProject(kind, kind.racy);
    const trial = ['run', 'bank.sim.mjs', '--seed', 'trial-0'];
    const racy = await barksim(trial);
    expect(racy).toMatchObject({ status: 1, stdout: expect.stringMatching(/db\.accounts.*balance is \d+ instead of/) });
    const [file] = /\S+\.seed-trial-0\S*\.json/.exec(racy.stdout)!;
    expect(fs.readFileSync(pathOf(file), 'utf8')).not.toContain(SECRET);

    const replay = await barksim(['replay', file], { env: { BARKSIM_MYSQL: '/missing', BARKSIM_MONGO: '/missing' } });
    expect(replay).toMatchObject({ status: 1, stdout: expect.stringContaining('data/serializable') });
    const debug = await barksim(['debug', file, '--lines'], { input: `goto start\ncontinue\nquery ${kind.query}\n` });
    expect(debug.stdout).toContain(kind.result);

    writeProject(kind, kind.correct);
    expect(await barksim(trial)).toMatchObject({ status: 0 });
  },
);
