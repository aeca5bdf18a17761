import { expect, it } from 'vitest';
import { SECOND, type Fault } from '@barksim/sim-core';
import { sampled, sized } from '../../../../testing/test-kit.ts';
import { createDatabase } from '../../src/sqlite/create-database.ts';
import { runPrograms } from '../support/run-programs.ts';

const OPEN = `
  import Database from 'better-sqlite3';
  const db = new Database('data.db');
  const read = (sql) => db.prepare(sql).pluck().get();`;

const CRASH: Fault = { kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND };

it.each([
  ['journal_mode = delete; pragma synchronous = extra', '3'],
  ['journal_mode = truncate', '3'],
  ['journal_mode = wal; pragma synchronous = full', '3'],
  // Deleting the last journal isn't synced, so the last commit is rolled back.
  ['journal_mode = delete', '2'],
  // better-sqlite3 defaults to `synchronous = normal` in WAL mode.
  ['journal_mode = wal', '0'],
])('with pragma %s, %s of 3 commits survive a power loss', async (pragmas, kept) => {
  const main = `${OPEN}
    const isNew = read('select count(*) from sqlite_schema') === 0;
    db.exec('create table if not exists t (n); pragma ${pragmas}');
    console.log(read('select count(*) from t'));
    for (let n = 0; isNew && n < 3; n += 1) db.prepare('insert into t values (?)').run(n);
    setInterval(() => {}, 1_000);`;
  const { output } = await runPrograms({ main }, { faults: [CRASH] });
  expect(output['main']!.at(-1)).toBe(kept);
});

it('syncs the directory with a new WAL, so that the journal of the switch to WAL mode stays deleted', async () => {
  const main = `${OPEN}
    db.exec('pragma synchronous = full; pragma journal_mode = wal; create table if not exists t (n)');
    console.log(read('select count(*) from t'));
    db.exec('insert into t values (1)');
    setInterval(() => {}, 1_000);`;
  const { output } = await runPrograms({ main }, { faults: [CRASH] });
  expect(output['main']).toEqual(['0', '1']);
});

it.each(sampled(['wal', 'delete'], 1))(
  'keeps transactions atomic in journal mode %s when writes are reordered',
  async (mode) => {
    const main = `${OPEN}
    db.exec('pragma journal_mode = ${mode}; create table if not exists a (v); create table if not exists b (v)');
    console.log(read('pragma integrity_check'), read('select (select count(*) from a) - (select count(*) from b)'));
    setInterval(db.transaction(() => db.exec('insert into a values (zeroblob(3000)); insert into b values (1)')), 2);`;
    for (let seed = 0; seed < sized(3, 100); seed += 1) {
      const faults: Fault[] = [
        { kind: 'crash', nodes: [0], survives: 'subset', at: 20_000 + 700 * seed, until: 100_000 },
      ];
      const { output } = await runPrograms({ main }, { faults, seed: String(seed), durationMicros: 110_000 });
      expect(output['main']!.filter((line) => !line.startsWith('SQLite rolls back'))).toEqual(['ok 0', 'ok 0']);
    }
  },
);

it.each<[Fault, string]>([
  [{ kind: 'disk-full', nodes: [0], capacityBytes: 100_000, at: SECOND, until: 3 * SECOND }, 'SQLITE_FULL'],
  [
    { kind: 'disk-errors', operation: 'write', nodes: [0], ppm: 1_000_000, at: SECOND, until: 3 * SECOND },
    'SQLITE_IOERR_WRITE',
  ],
])('reports a $kind fault as a SQLite error, and recovers afterward', async (fault, code) => {
  const main = `${OPEN}
    db.exec('pragma journal_mode = wal; create table t (v)');
    for (const millis of [2_000, 4_000])
      setTimeout(() => {
        try { db.exec('insert into t values (zeroblob(200000))'); } catch (error) { console.log(error.code); }
        console.log(read('select count(*) from t'));
      }, millis);`;
  const { output } = await runPrograms({ main }, { faults: [fault] });
  expect(output['main']!.filter((line) => !line.startsWith('the disk is full'))).toEqual([code, '0', '1']);
});

it('reports and restarts a process that crashes on a SQLite disk error', async () => {
  const main = `${OPEN} db.exec('create table t (v)'); console.log('created');`;
  const faults: Fault[] = [
    { kind: 'disk-errors', operation: 'write', nodes: [0], ppm: 1_000_000, at: 0, until: SECOND / 2 },
  ];
  const { report, output } = await runPrograms(
    { main: `await new Promise((go) => setTimeout(go, 9)); ${main}` },
    { faults },
  );
  expect([report.violations[0]?.property, output['main']!.at(-1)]).toEqual(['process/no-crash', 'created']);
});

it('uses simulated time and randomness', async () => {
  const main = `${OPEN} console.log(read('select current_timestamp')); console.log(read('select hex(randomblob(8))'));`;
  const outputOf = async (seed: string) => (await runPrograms({ main }, { seed })).output['main']!;
  const first = await outputOf('1');
  expect(first[0]).toBe('2023-11-14 22:13:20');
  expect(await outputOf('1')).toEqual(first);
  expect(await outputOf('2')).not.toEqual(first);
});

it('refuses extensions', async () => {
  const { output } = await runPrograms({ main: `${OPEN} try { db.loadExtension('vec'); } catch {}` });
  expect(output['main']).toEqual(['barksim refused a SQLite extension, called by the package better-sqlite3']);
});

it("shares locks and the WAL between a machine's processes, and releases locks on exit", async () => {
  const child = `${OPEN} db.exec('insert into t values (1); begin; insert into t values (2)');
    process.send('locked'); setInterval(() => {}, 1_000);`;
  const main = `${OPEN}
    import { fork } from 'node:child_process';
    import { once } from 'node:events';
    db.exec('pragma journal_mode = wal; create table t (n)');
    const child = fork('./child.mjs');
    await once(child, 'message');
    try { db.exec('insert into t values (3)'); }
      catch (error) { console.log(error.code, read('select count(*) from t')); }
    child.kill('SIGKILL');
    await once(child, 'exit');
    db.exec('insert into t values (4)');
    console.log(read('select group_concat(n) from t'));`;
  const { output } = await runPrograms({ main }, { files: { 'child.mjs': child, 'package.json': '{}' } });
  expect(output['main']).toEqual(expect.arrayContaining(['SQLITE_BUSY 1', '1,4']));
});

it("explains that it does not wait for another thread's transaction", async () => {
  const main = `${OPEN}
    import { Worker } from 'node:worker_threads';
    db.exec('begin immediate');
    const code = "new (require('better-sqlite3'))('data.db').exec('begin immediate')";
    new Worker(code, { eval: true }).on('error', (error) => console.log(error.message));`;
  const { output } = await runPrograms({ main });
  expect(output['main']).toEqual([expect.stringContaining('database is locked (barksim does not wait')]);
});

it("runs migrations with SQLite's usual defaults: double-quoted strings and 4096-byte pages", () => {
  const sql = 'create table setting (kind check (kind <> "none")); insert into setting values ("plain")';
  const file = Buffer.from(createDatabase([['1.sql', sql]]));
  expect(file.includes('plain')).toBe(true);
  expect(file).toHaveLength(2 * 4_096);
});
