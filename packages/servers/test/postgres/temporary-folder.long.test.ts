/** The host's temporary folder must never affect a verdict. These tests write to /dev/full to simulate a full disk. */
import fs from 'node:fs';
import os from 'node:os';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { postgresServer } from '../../src/index.ts';
import { needPostgres } from '../installed-servers.ts';
import { printedBy, run, scenarioOf, writeFiles } from './run-sql.ts';

beforeEach(needPostgres);
afterEach(() => void vi.unstubAllEnvs());

const FULL = { name: 'ServerError', message: expect.stringContaining(`the temporary folder ${os.tmpdir()} is full`) };

/** Returns a server whose image is not in the cache. */
function migratedBy(sql: string): ReturnType<typeof postgresServer> {
  return postgresServer({ sql: `${writeFiles({ 'schema.sql': sql })}/schema.sql` });
}

it.each([
  "copy account to '/dev/full'",
  "select lo_from_bytea(7, 'x'); select lo_export(7, '/dev/full')",
  "do $$ begin copy account to '/dev/full'; exception when others then end $$",
])('throws a harness error if it fills up during %j, and starts a new server for the next run', async (sql) => {
  await expect(printedBy(`await ask(await connect(), ${JSON.stringify(sql)})`)).rejects.toMatchObject(FULL);
  expect(await printedBy("print(await ask(await connect(), 'select 1'))")).toEqual(['1']);
});

it('throws a harness error if it fills up during the profiling run', async () => {
  const scenario = scenarioOf(`await ask(await connect(), "copy account to '/dev/full'")`, { faults: ['crash'] });
  await expect(run(scenario)).rejects.toMatchObject(FULL);
});

it('throws a harness error if it fills up during a migration', async () => {
  const db = migratedBy("copy (select 1) to '/dev/full'");
  await expect(printedBy('', { nodes: { db } })).rejects.toMatchObject(FULL);
});

it('does not count as full just because a function raises disk_full', async () => {
  const code = "print(await ask(await connect(), 'do $$ begin raise disk_full; end $$'))";
  expect(await printedBy(code)).toEqual(['53100']);
});

it('is named in the error if it does not exist', async () => {
  const scenario = scenarioOf('', { nodes: { db: migratedBy('select 1') } });
  vi.stubEnv('TMPDIR', '/none');
  expect(() => scenario.prepare!()).toThrow(/^cannot use the temporary folder \/none \(.*\): set TMPDIR/);
});

it('may have a path that exceeds the limit for socket paths', () => {
  const scenario = scenarioOf('', { nodes: { db: migratedBy('select 1') } });
  const folder = fs.mkdtempSync(`${os.tmpdir()}/${'long'.repeat(40)}`);
  onTestFinished(() => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  fs.chmodSync(folder, 0o755);
  vi.stubEnv('TMPDIR', folder);
  expect(() => scenario.prepare!()).not.toThrow();
});
