/** A failure with the real MongoDB, in its report and in the debugger. */
import { expect, it } from 'vitest';
import { targetOfFailure } from '@barksim/debugger';
import { writeProject } from '../../../../testing/test-kit.ts';
import { needMongo } from '../installed-servers.ts';
import { debug, failureOfSeed, reportFromRecordings, withScenario, writeScenario } from '../run-project.ts';

const SCENARIO = `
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

it('shows a lost update without the server, and answers queries with it', async (context) => {
  needMongo(context);
  writeScenario(SCENARIO);
  writeProject({ 'app.mjs': APP });
  const failure = await withScenario(async (scenario) => {
    const found = await failureOfSeed(scenario);
    const queries = ['query db.accounts.find()', 'query db.getCollectionNames()'];
    const output = await debug(targetOfFailure(scenario, found), ['violation', ...queries]);
    expect(output).toContain("{ _id: 1, balance: 10, password: '***********', deposits: 2 }\n(1 document)");
    expect(output).toContain("name: 'accounts'");
    return found;
  });
  const report = await reportFromRecordings(failure);
  expect(report).toMatch(
    /(accounts\.findOne\({}\) -> { _id: 1, balance: 0.*)+accounts\.updateOne.*-> 1 modified \(app\.mjs:7\)/,
  );
  expect(report).not.toContain('open-sesame');
});
