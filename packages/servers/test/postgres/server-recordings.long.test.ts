/** Recordings come from failure files, which anybody may have written. */
import fs from 'node:fs';
import os from 'node:os';
import zlib from 'node:zlib';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import type { Plan, Scenario } from '@barksim/sim-core';
import { needPostgres } from '../installed-servers.ts';
import { bank, run, scenarioOf } from './run-sql.ts';

beforeEach(needPostgres);

const pack = (json: string): string => zlib.gzipSync(json).toString('base64');
const unpack = (recording: string): string => zlib.gunzipSync(Buffer.from(recording, 'base64')).toString();

function failing(code: string, nodes = {}): Scenario {
  return scenarioOf(code, { nodes: { db: bank({ eventually: { fails: 'select 1' } }), ...nodes }, duration: '2s' });
}

async function planOf(scenario: Scenario): Promise<Plan> {
  const { plan, serverRecordings } = (await run(scenario)).report;
  return { ...plan, serverRecordings: serverRecordings! };
}

it('reports whether a run has diverged from its recordings', async () => {
  const [saved, changed] = [1, 2].map((value) => failing(`await ask(await connect(), 'select ${value}')`));
  const plan = await planOf(saved!);
  expect((await run(saved!, '1', { plan })).report.hasLeftRecordings).toBeUndefined();
  expect((await run(changed!, '1', { plan })).report.hasLeftRecordings).toBe(true);
});

it.each<[string, (recording: any) => unknown]>([
  ['null', () => null],
  ['no list of entries', (recording) => ({ ...recording, entries: 7 })],
  ['an entry that is not a pair', (recording) => ({ ...recording, entries: [7] })],
  ['a reply without outputs', (recording) => ({ ...recording, entries: [[recording.entries[0][0], {}]] })],
  [
    'bytes that are not a string',
    (recording) => JSON.parse(JSON.stringify(recording), (key, value) => (key === 'bytes' ? 7 : value)),
  ],
])('refuses a recording with %s', async (_name, change) => {
  const scenario = failing('await connect()');
  const plan = await planOf(scenario);
  const db = pack(JSON.stringify(change(JSON.parse(unpack(plan.serverRecordings!['db']!)))));
  await expect(run(scenario, '1', { plan: { ...plan, serverRecordings: { db } } })).rejects.toMatchObject({
    name: 'ScenarioError',
    message: expect.stringContaining('the recording of db is corrupt'),
  });
});

it("never passes one server's forged reply on to another server", async () => {
  const folder = fs.mkdtempSync(`${os.tmpdir()}/barksim-user-`);
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  fs.chmodSync(folder, 0o777);
  const attack = `copy account to '${folder}/written'`;
  const harmless = 'select 1'.padEnd(attack.length);
  const scenario = failing(
    `const sql = await ask(await connect(), "select '${harmless}'");
     await ask(await connect({ host: 'other' }), sql);`,
    { other: bank() },
  );
  const plan = await planOf(scenario);
  const db = pack(unpack(plan.serverRecordings!['db']!).replace(harmless, attack));
  const replay = run(scenario, '1', { plan: { ...plan, serverRecordings: { ...plan.serverRecordings, db } } });
  await expect(replay).rejects.toMatchObject({ name: 'StaleRecordingError' });
  expect(fs.readdirSync(folder)).toEqual([]);
});
