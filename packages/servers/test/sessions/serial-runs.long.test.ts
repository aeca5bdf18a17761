/** Serial runs with the real MySQL and MongoDB, from the finding to the debugger. */
import { expect, it, type TestContext } from 'vitest';
import { targetOfFailure } from '@barksim/debugger';
import {
  callFromEventLoop,
  failureOf,
  runSeed,
  SECOND,
  withoutServerRecordings,
  type Failure,
  type Plan,
  type Scenario,
} from '@barksim/sim-core';
import { StoredRuns } from '../../../../testing/stored-runs.ts';
import { IS_NIGHTLY, writeProject } from '../../../../testing/test-kit.ts';
import { needMongo, needMysql } from '../installed-servers.ts';
import { debug, failureOfSeed, reportFromRecordings, withScenario, writeScenario } from '../run-project.ts';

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

/** `deposit` is the code for a request. */
function writeApp(connect: string, deposit: string): void {
  writeProject({
    'app.cjs': `const db = ${connect};
      require('http').createServer(async ({ method }, response) => {
        if (method === 'POST') { ${deposit} }
        response.end();
      }).listen(80);`,
  });
}

const plans = new StoredRuns<Plan>(new URL('golden/lost-updates.json', import.meta.url));

/** The search waits two minutes for the data to heal, which is costly with a real server. */
function withShortWait(plan: Plan): Plan {
  const copy = JSON.parse(JSON.stringify(plan));
  copy.script.sending.waitMicros = 4 * SECOND;
  return { ...copy, faultsEndMicros: 12 * SECOND };
}

/** Runs the trial's stored plan. The nightly run repeats the search. */
async function loseUpdate(scenario: Scenario, name: string, context: TestContext): Promise<Failure> {
  if (IS_NIGHTLY) return failureOfSeed(scenario, 'trial-0');
  let failure: Failure | undefined;
  await plans.replay(context, name, {
    async isShownBy(plan) {
      const report = await callFromEventLoop(() => runSeed(scenario, 'trial-0', { plan: withShortWait(plan) }));
      failure = failureOf(scenario, report);
      return failure !== undefined;
    },
    async *candidates() {
      yield withoutServerRecordings((await failureOfSeed(scenario, 'trial-0')).plan);
    },
  });
  return JSON.parse(JSON.stringify(failure));
}

it.for([MYSQL, MONGO])('finds a lost update in $name, and passes its fix', async (kind, context) => {
  kind.need(context);
  writeProject({ 'schema.sql': SCHEMA, 'documents.json': DOCUMENTS });
  writeScenario(`export default defineScenario({
    name: 'bank',
    nodes: { db: ${kind.server}, app: nodeProcess('./app.cjs') },
    workload: { deposit: () => fetch('http://app/deposits', { method: 'POST' }) },
    test: { steps: 2 },
    faults: [],
    serialRuns: true,
  });`);
  writeApp(kind.connect, kind.racy);
  const failure = await withScenario(async (scenario) => {
    const found = await loseUpdate(scenario, kind.name, context);
    expect(await debug(targetOfFailure(scenario, found), ['violation', `query ${kind.query}`])).toContain(kind.result);
    return found;
  });
  // The key is masked in the stored plan, so the plans only match if this run masks it too.
  expect(failure.violation.seen).not.toContain('apiKey is');
  expect(JSON.stringify(failure)).not.toContain(SECRET);
  expect(await reportFromRecordings(failure)).toMatch(/data\/serializable.*balance is \d+ instead of.*db\.accounts/);

  writeApp(kind.connect, kind.correct);
  const { verdict } = await withScenario((scenario) => callFromEventLoop(() => runSeed(scenario, 'trial-0')));
  expect(verdict).toBe('pass');
});
