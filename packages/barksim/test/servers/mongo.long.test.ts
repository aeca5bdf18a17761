/** The real MongoDB in the command line. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { linkPackages, workingDirectory } from '../../../../test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needMongo } from '../../../servers/test/installed-servers.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim } from '../support/run-barksim.ts';

const SCENARIO = `
import { defineScenario, nodeProcess } from 'barksim';
import { mongoServer } from 'barksim/servers';

const always = { 'no deposit is lost': 'db.accounts.find({ deposits: 2, balance: { $ne: 20 } })' };
export default defineScenario({
  name: 'bank',
  nodes: { db: mongoServer({ always }), app: nodeProcess('./app.mjs', { waitFor: ['db:27017'] }) },
  faults: [],
});`;

const APP = `
import { MongoClient } from 'mongodb';

const accounts = new MongoClient('mongodb://db/test').db().collection('accounts');
await accounts.insertOne({ _id: 1, balance: 0, password: 'open-sesame' });
for (const { balance } of await Promise.all([accounts.findOne(), accounts.findOne()]))
  await accounts.updateOne({ _id: 1 }, { $set: { balance: balance + 10 }, $inc: { deposits: 1 } });`;

beforeEach((context) => {
  needMongo(context);
  installPackages();
  linkPackages(['mongodb']);
  fs.writeFileSync(path.join(workingDirectory(), 'bank.sim.mjs'), SCENARIO);
  fs.writeFileSync(path.join(workingDirectory(), 'app.mjs'), APP);
});

it('tells a lost update without the server, and answers queries with it', async () => {
  const run = await barksim(['run', 'bank.sim.mjs', '--seed', '1']);
  expect(run).toMatchObject({ status: 1 });
  const [file] = /\S+\.seed-1\.json/.exec(run.stdout)!;
  const replay = await barksim(['replay', file], { env: { BARKSIM_MONGO: '/missing' } });
  expect(replay.stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /(accounts\.findOne\({}\) -> { _id: 1, balance: 0.*)+accounts\.updateOne.*-> 1 modified \(app\.mjs:7\)/,
  );
  expect(replay.stdout).not.toContain('open-sesame');

  const input = 'goto start\ncontinue\nquery db.accounts.find()\nquery db.getCollectionNames()\n';
  const { stdout } = await barksim(['debug', file, '--lines'], { input });
  expect(stdout).toContain("{ _id: 1, balance: 10, password: '***********', deposits: 2 }\n(1 document)");
  expect(stdout).toContain("name: 'accounts'");
});
