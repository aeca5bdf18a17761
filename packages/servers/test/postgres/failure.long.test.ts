/** A saved failure with the real PostgreSQL, after changes to the project and in the debugger. */
import zlib from 'node:zlib';
import { beforeEach, expect, it } from 'vitest';
import { targetOfFailure } from '@barksim/debugger';
import { replayFailure, withUsableRecordings } from '@barksim/fuzzer';
import { callFromEventLoop, type Failure } from '@barksim/sim-core';
import { writeProject } from '../../../../testing/test-kit.ts';
import { needPostgres } from '../installed-servers.ts';
import { debug, failureOfSeed, withScenario, WITHOUT_SERVERS, writeScenario } from '../run-project.ts';

const SCHEMA = 'create table account as select 0 as balance; create table deposit ();';
const APP = `import pg from 'pg';
  const client = new pg.Client('postgres://postgres@db');
  await client.connect();
  const { rows } = await client.query('select balance from account');
  for (const _ of [1, 2])
    await client.query('insert into deposit default values; update account set balance = ' + (rows[0].balance + 1));`;

let saved: Failure;

beforeEach(async (context) => {
  needPostgres(context);
  writeProject({ 'schema.sql': SCHEMA, 'app.mjs': APP });
  writeScenario(`const always = { kept: 'select balance from account where balance <> (select count(*) from deposit)' };
    const nodes = { db: postgresServer({ sql: 'schema.sql', always }),
      app: nodeProcess('app.mjs', { waitFor: ['db:5432'] }) };
    export default defineScenario({ name: 'bank', nodes, faults: [] });`);
  saved ??= await withScenario(failureOfSeed);
});

function replay(failure: Failure, env = {}) {
  return withScenario((scenario) => callFromEventLoop(() => replayFailure(scenario, failure)), env);
}

function debugAtViolation(failure: Failure, ...commands: string[]): Promise<string> {
  return withScenario(async (scenario) => {
    const usable = await callFromEventLoop(() => withUsableRecordings(scenario, failure));
    return debug(targetOfFailure(scenario, usable), ['violation', ...commands]);
  });
}

it('uses the real server after the schema or the code changes', async () => {
  writeProject({ 'schema.sql': `${SCHEMA} alter table account add check (balance < 1);` });
  await expect(replay(saved, WITHOUT_SERVERS)).rejects.toThrow('BARKSIM_POSTGRES is /none');
  writeProject({ 'schema.sql': SCHEMA, 'app.mjs': APP.replace('(rows[0].balance + 1)', "'balance + 1'") });
  await expect(replay(saved, WITHOUT_SERVERS)).rejects.toThrow('BARKSIM_POSTGRES is /none');
  expect(await replay(saved)).toMatchObject({ outcome: 'not-reproduced' });
});

it('replays if it comes from another server version, even with changed code', async () => {
  const recording = zlib.gunzipSync(Buffer.from(saved.plan.serverRecordings!['db']!, 'base64')).toString();
  const db = zlib.gzipSync(recording.replaceAll(/(server_version\\u0000)1/g, '$19')).toString('base64');
  const failure = { ...saved, plan: { ...saved.plan, serverRecordings: { db } } };
  expect(await replay(failure)).toMatchObject({ outcome: 'reproduced' });
  expect(await debugAtViolation(failure, 'query select 1').catch(String)).toMatch(
    /replies from PostgreSQL 1\d.* for db, and the installed .* remove `serverRecordings`/s,
  );
  writeProject({ 'app.mjs': APP.replace('select balance', 'SELECT balance') });
  expect(await replay(failure)).toMatchObject({ outcome: 'reproduced', hasDroppedRecordings: true });
  expect(await debugAtViolation(failure, 'query select 6 * 7')).toMatch(/^42$/m);
});

it('can be queried at any event without changing the run', async () => {
  const count = "query select 'deposits: ' || count(*) from deposit";
  const write = 'query begin read write; insert into deposit default values; commit';
  const output = await debugAtViolation(saved, count, 'goto 5', count, write, count, 'violation', count);
  expect(output.match(/(?<=^deposits: )\d+/gm)).toEqual(['2', '0', '0', '2']);
});
