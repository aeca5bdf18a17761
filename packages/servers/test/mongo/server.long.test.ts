/** Runs the official driver and Mongoose against the real MongoDB. */
import { createRequire } from 'node:module';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { nodeProcess } from '@barksim/services';
import { SECOND, type Fault, type Scenario } from '@barksim/sim-core';
import { mongoServer, type MongoOptions } from '../../src/index.ts';
import { needMongo } from '../installed-servers.ts';
import { run, scenarioOf, writeFiles } from '../postgres/run-sql.ts';

beforeEach(needMongo);

const literalPathOf = (name: string): string => JSON.stringify(createRequire(import.meta.url).resolve(name));

/** Runs the code on the `app` node, with the exports of `mongo-client.ts` in scope. */
function bank(code: string, options: MongoOptions = {}, faults: Fault[] = []): Scenario {
  const names = 'accounts, add, balances, begin, client, MongoClient, outcome, print, sleep';
  const program = `import { ${names} } from ${literalPathOf('./mongo-client.ts')};\n${code};\nprocess.exit();`;
  const app = nodeProcess(path.join(writeFiles({ 'app.mjs': program }), 'app.mjs'), { waitFor: ['db:27017'] });
  const db = mongoServer({ documents: 'test/mongo/documents.json', user: 'shop', password: 'p@ss-1234', ...options });
  return scenarioOf('', { nodes: { db, app }, faults });
}

async function printedBy(...args: Parameters<typeof bank>): Promise<readonly string[]> {
  const { report, printed } = await run(bank(...args));
  expect(report.violations).toEqual([]);
  return printed;
}

describe('clients', () => {
  it('isolates transactions, and reports their commands', async () => {
    const { printed, told } = await run(
      bank(`const [a, b] = [begin(), begin()];
        await add(1, -10, a);
        print(await outcome(add(1, -20, b)), await balances());
        await a.commitTransaction();
        print(await balances());`),
    );
    expect(printed).toEqual(['WriteConflict 100,100', '90,100']);
    expect(told.slice(0, 4).map((line) => line.replace(/ \[after.*|(?<=WriteConflict).*/, ''))).toEqual([
      'transaction 1 from app: accounts.updateOne({ _id: 1 }, { $inc: { balance: -10 } }) -> 1 modified',
      'transaction 2 from app: accounts.updateOne({ _id: 1 }, { $inc: { balance: -20 } }) -> error WriteConflict',
      'app: accounts.find({}) -> { _id: 1, balance: 100 }, { _id: 2, balance: 100 }',
      'transaction 1 from app: commitTransaction()',
    ]);
  });

  it('accepts the usual URLs, but rejects a wrong password', async () => {
    const urls = [
      'shop:p%40ss-1234@db/test',
      'shop:p%40ss-1234@db:27017/other?authSource=admin&replicaSet=rs0&retryWrites=true&w=majority',
      'db/?directConnection=true&compressors=zlib',
      'shop:wrong@db/test',
    ];
    const code = `for (const url of ${JSON.stringify(urls)})
      print(await outcome(new MongoClient('mongodb://' + url).db().collection('log').insertOne({})))`;
    expect(await printedBy(code)).toEqual(['ok', 'ok', 'ok', 'AuthenticationFailed']);
  });

  it('serves Mongoose, with its indexes and a change stream', async () => {
    const code = `const { default: mongoose } = await import(${literalPathOf('mongoose')});
      await mongoose.connect('mongodb://db/test');
      const User = mongoose.model('User', new mongoose.Schema({ name: { type: String, unique: true } }));
      await User.init();
      User.watch().on('change', ({ fullDocument }) => print(fullDocument.name));
      await sleep(200);
      await mongoose.connection.transaction((session) => new User({ name: 'Ann' }).save({ session }));
      await sleep(200);
      print(await outcome(User.create({ name: 'Ann' })))`;
    expect(await printedBy(code)).toEqual(['Ann', '11000']);
  });

  it('does not support transactions without a replica set', async () => {
    const code = 'print(await outcome(add(1, 5, begin())) === "ok", await outcome(add(2, 5)), await balances())';
    expect(await printedBy(code, { replicaSet: false })).toEqual(['false ok 100,105']);
  });

  it('starts with the data created by a migration', async () => {
    const cwd = writeFiles({
      'migrate.cjs': `const client = new (require(${literalPathOf('mongodb')}).MongoClient)(process.env.DATABASE_URL);
        const log = client.db().collection('log');
        log.insertOne({ key: 1 }).then(() => log.createIndex({ key: 1 }, { unique: true }))
          .then(() => client.close());`,
    });
    const code = "print(await outcome(client.db().collection('log').insertOne({ key: 1 })))";
    expect(await printedBy(code, { migrate: { command: 'node migrate.cjs', inputs: [cwd], cwd } })).toEqual(['11000']);
  });
});

describe('faults', () => {
  it.each<Fault>([
    { kind: 'crash', nodes: [0], at: SECOND, until: 1.5 * SECOND },
    { kind: 'terminated-sessions', nodes: [0], at: SECOND },
  ])('$kind keeps commits, and rolls back an open transaction', async (fault) => {
    const code = `const open = begin();
      await add(1, 1);
      await add(2, 2, open);
      await sleep(3000);
      print(await outcome(open.commitTransaction()));
      await client.startSession().withTransaction((session) => add(2, 4, session));
      print(await balances());`;
    expect(await printedBy(code, {}, [fault])).toEqual(['NoSuchTransaction', '101,104']);
  });

  it.each([
    ['update accounts to db', 'fail', '100,100'],
    ['update accounts to db', 'lose-reply', '101,100'],
  ] as const)('targets %s: after %s, the balances are %s', async (call, action, balances) => {
    const code = `const once = new MongoClient('mongodb://db/test?retryWrites=false').db().collection('accounts');
      print(await outcome(once.updateOne({ _id: 1 }, { $inc: { balance: 1 } })), await balances())`;
    const fault: Fault = { kind: 'call-fault', nodes: [1], at: 0, until: SECOND, call, action };
    expect(await printedBy(code, {}, [fault])).toEqual([`MongoNetworkError ${balances}`]);
  });

  it('loses the reply to a commit, which the driver retries', async () => {
    const code =
      'await client.startSession().withTransaction((session) => add(1, 1, session)); print(await balances())';
    const call = 'commitTransaction to db';
    const fault: Fault = { kind: 'call-fault', nodes: [1], at: 0, until: SECOND, call, action: 'lose-reply' };
    const { printed, told } = await run(bank(code, {}, [fault]));
    expect(printed).toEqual(['101,100']);
    expect(told.filter((line) => line.includes('commitTransaction()')).length).toBeGreaterThan(1);
  });

  it('closes new connections while it is full', async () => {
    const code = 'print(await balances(), performance.now() > 2000)';
    const fault: Fault = { kind: 'too-many-connections', nodes: [0], at: 0, until: 2 * SECOND };
    expect(await printedBy(code, {}, [fault])).toEqual(['100,100 true']);
  });

  it('shuts down within the grace period of a deploy', async () => {
    const { told } = await run(
      bank('await add(1, 1)', {}, [{ kind: 'deploy', nodes: [0], at: SECOND, until: 5 * SECOND }]),
    );
    expect(told.filter((line) => line.includes('SIG'))).toEqual(['gets SIGTERM']);
  });

  it('slows commits down', async () => {
    const code = 'await balances(); const start = Date.now(); await add(1, 1); print(Date.now() - start >= 300)';
    const fault: Fault = { kind: 'slow-commits', nodes: [0], extraMicros: 0.3 * SECOND, at: 0, until: 2 * SECOND };
    expect(await printedBy(code, {}, [fault])).toEqual(['true']);
  });

  it('reports when the server aborts an abandoned transaction', async () => {
    const { told, printed, report } = await run(
      bank('await add(1, 1, begin()); await add(1, 2); print(await balances(), performance.now() > 10_000)'),
    );
    expect([printed, report.violations]).toEqual([['102,100 true'], []]);
    expect(told).toContain('transaction 1 from app rolls back because its session ends');
  });
});

describe('checks', () => {
  it('names both transactions of a write skew, and replays it from its server recording', async () => {
    const total = "db.accounts.aggregate({ $group: { _id: 0, sum: { $sum: '$balance' } } }, { $match: { sum: -100 } })";
    const scenario = bank(
      `const [a, b] = [begin(), begin()];
      await add(1, -150, a); await add(2, -150, b);
      await a.commitTransaction(); await b.commitTransaction();`,
      { always: { 'no debt': total } },
    );
    const { violations, plan, serverRecordings } = (await run(scenario)).report;
    expect(violations[0]!.seen).toBe(
      'db returns { _id: 0, sum: -100 } after transaction 2 from app commits; it overlaps with transaction 1 from app',
    );
    const { report } = await run(scenario, '1', { plan: { ...plan, serverRecordings: serverRecordings! } });
    expect([report.violations[0]!.seen, report.hasLeftRecordings]).toEqual([violations[0]!.seen, undefined]);
  });

  it('waits for `eventually`', async () => {
    const eventually = { paid: 'db.accounts.find({ _id: 1, balance: 100 })' };
    expect(await printedBy('await sleep(2000); await add(1, 1); print("paid")', { eventually })).toEqual(['paid']);
  });

  it('treats an error caused by the documents as a violation', async () => {
    const always = { shares: "db.accounts.find({ $expr: { $gt: [{ $divide: [1, '$balance'] }, 1] } })" };
    expect((await run(bank('await add(1, -100)', { always }))).report.violations[0]!.seen).toContain('by zero');
  });

  it('warns of a field that no document ever has', async () => {
    const always = { typo: 'db.accounts.find({ blance: { $lt: 0 } })' };
    const eventually = { done: 'db.accounts.find({ isPending: true })' };
    const code =
      "for (const change of ['$set', '$unset']) await accounts.updateOne({}, { [change]: { isPending: true } })";
    expect((await run(bank(code, { always, eventually }), 'no-faults')).report).toMatchObject({
      verdict: 'pass',
      remarks: [{ title: 'database/names-exist: db never has the field accounts.blance' }],
    });
  });

  it('warns of a missing collection if explicit faults may be the cause', async () => {
    const fault: Fault = { kind: 'terminated-sessions', nodes: [0], at: SECOND };
    const { report } = await run(
      bank('await add(1, 1)', { eventually: { typo: 'db.lgo.find()' } }, [fault]),
      'no-faults',
    );
    expect(report.remarks).toMatchObject([{ title: 'database/names-exist: db never has the collection lgo' }]);
  });

  it.each([
    ["db.log.aggregate({ $unionWith: 'lgo' })", 'reads the collection lgo, which does not exist'],
    ['db.acounts.find()', 'reads the collection acounts, which does not exist'],
    ['db.accounts.find({ balance: { $less: 0 } })', 'unknown operator'],
  ])('refuses %s', async (query, message) => {
    await expect(run(bank('await add(1, 1)', { always: { query } }), 'no-faults')).rejects.toThrow(message);
  });
});
