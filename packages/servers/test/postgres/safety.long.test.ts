/** The real PostgreSQL stays inside the simulation, and its own failures are harness errors. */
import { always, type Check } from '@barksim/authoring';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import { declareOrigins } from '@barksim/wire';
import { IS_NIGHTLY, sized } from '../../../../testing/test-kit.ts';
import { postgresServer } from '../../src/index.ts';
import { copyLibrary } from '../../src/supervised/native.ts';
import * as supervised from '../../src/supervised/supervised-server.ts';
import { needPostgres } from '../installed-servers.ts';
import { listServerProcesses, type ServerProcess } from '../server-processes.ts';
import { bank, printedBy, run, scenarioOf, writeFiles } from './run-sql.ts';

beforeEach(needPostgres);

/** Returns a `checks` option that calls `act` once, after one second. */
function afterOneSecond(act: (processes: ServerProcess[]) => void): Check[] {
  let hasActed = false;
  const check = ({ db }: any): true => {
    if (hasActed || db.clockMicros < SECOND) return true;
    withoutGuards(() => act(listServerProcesses(process.pid)));
    return (hasActed = true);
  };
  return [always('check', check)];
}

function isChildOfServer(child: ServerProcess, _index: number, all: ServerProcess[]): boolean {
  return all.some(({ pid, parent }) => pid === child.parent && parent !== process.pid);
}

function killAndWait({ pid }: ServerProcess): void {
  process.kill(pid, 'SIGKILL');
  while (listServerProcesses(process.pid).some((each) => each.pid === pid));
}

it('only opens Unix sockets, in a directory that other users cannot access', async () => {
  let sockets: string[] = [];
  const checks = afterOneSecond((processes) => {
    const unix = fs.readFileSync('/proc/net/unix', 'utf8');
    sockets = processes.flatMap(({ socketInodes }) => socketInodes());
    expect(sockets.filter((inode) => !new RegExp(` ${inode}\\b`).test(unix))).toEqual([]);
    for (const { directory } of processes) expect(fs.statSync(directory).mode & 0o777).toBe(0o700);
  });
  await printedBy('await connect(); await sleep(2000)', { checks });
  expect(sockets).not.toEqual([]);
});

it('keeps queries and migrations from reaching servers on the host', async () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-existing-'));
  fs.chmodSync(folder, 0o777);
  let connectionCount = 0;
  const listen = (options: net.ListenOptions): net.Server =>
    net.createServer((socket) => (connectionCount += 1) && socket.destroy()).listen(options);
  const servers = [
    listen({ host: '127.0.0.1', port: 0 }),
    listen({ path: `${folder}/.s.PGSQL.5432`, writableAll: true }),
  ];
  onTestFinished(() => {
    for (const server of servers) server.close();
    fs.rmSync(folder, { recursive: true });
  });
  await once(servers[0]!, 'listening');
  const { port } = servers[0]!.address() as net.AddressInfo;
  const printed = await printedBy(`
    const a = await connect();
    await a.query('create extension dblink');
    for (const target of ['host=127.0.0.1 port=${port}', 'host=${folder}'])
      print(await ask(a, 'select dblink_connect($1)', [target]));
    print(await a.query("copy account to program 'touch ${folder}/escaped'").catch(({ message }) => message));`);
  expect(printed).toEqual(['08001', '08001', expect.stringMatching(/^program .* failed/)]);

  const command = `"${process.execPath}" -e "net.connect(${port}, '127.0.0.1').end()"`;
  const db = postgresServer({ migrate: { command, inputs: ['test/postgres/schema.sql'] } });
  await expect(printedBy('', { nodes: { db } })).rejects.toThrow('connect EACCES');
  await new Promise(setImmediate);
  expect([connectionCount, fs.existsSync(`${folder}/escaped`)]).toEqual([0, false]);
});

it.each([
  ['a row for a client', "select 'hunter2-3-4' as password", 'select 1', ['db']],
  ['a row for a check', 'select 1', "select 'hunter2-3-4' as password", ['db']],
  ['no credential', "select 'hunter2-3-4' as name", 'select 1', undefined],
])("reports whether a failure's server recording contains a credential: %s", async (_name, query, check, nodes) => {
  const db = bank({ eventually: { fails: check } });
  const code = `await ask(await connect(), ${JSON.stringify(query)})`;
  const { report } = await run(scenarioOf(code, { nodes: { db }, duration: '1s' }));
  expect(report).toMatchObject({ verdict: 'violation', serverRecordings: { db: expect.any(String) } });
  expect(report.recordingsWithCredentials).toEqual(nodes);
});

it('discards a server recording with a private value, and does not warn about a public one', async () => {
  declareOrigins({ privateFiles: [{ COLOR: 'teal-of-env' }], templates: [{ PASSWORD: 'word-of-sample' }] });
  const reportOf = async (query: string) => {
    const nodes = { db: bank({ eventually: { fails: 'select 1' } }) };
    const code = `await ask(await connect(), ${JSON.stringify(query)})`;
    const { serverRecordings, recordingsWithCredentials, withheldRecordings } = (
      await run(scenarioOf(code, { nodes, duration: '1s' }))
    ).report;
    return { serverRecordings, recordingsWithCredentials, withheldRecordings };
  };
  expect(await reportOf("select 'teal-of-env' as name")).toEqual({ withheldRecordings: ['db'] });
  expect(await reportOf("select 'word-of-sample' as password")).toEqual({
    serverRecordings: { db: expect.any(String) },
  });
});

it('provides a name for a nameless user id', () => {
  const folder = writeFiles({ 'name.c': '#include <pwd.h>\nint main(void) { return getpwuid(1987654321) == 0; }' });
  copyLibrary(folder);
  const statusOf = (command: string): number | null => spawnSync(command, { cwd: folder, shell: true }).status;
  expect(['cc name.c', './a.out', 'LD_PRELOAD=./confine.so ./a.out'].map(statusOf)).toEqual([0, 1, 0]);
});

it.each([
  ['a child of the server', isChildOfServer],
  ['the supervisor', ({ parent }: ServerProcess) => parent === process.pid],
])('throws if %s is killed from outside, and starts a new server for the next run', async (_name, isVictim) => {
  const checks = afterOneSecond((processes) => processes.filter(isVictim).forEach(killAndWait));
  const code = "await ask(await connect(), 'begin; lock account'); await sleep(60_000)";
  await expect(run(scenarioOf(code, { checks, duration: '3s', nodes: { db: bank() } }))).rejects.toMatchObject({
    name: 'ServerError',
    message: expect.stringContaining('killed from outside'),
  });
  expect(await printedBy("print(await ask(await connect(), 'select 1'))")).toEqual(['1']);
});

it('replaces a server that was killed between two runs', async () => {
  const code = "print(await ask(await connect(), 'select 1'))";
  await printedBy(code);
  for (const each of listServerProcesses(process.pid)) if (each.parent === process.pid) killAndWait(each);
  expect(await printedBy(code)).toEqual(['1']);
});

it('throws an error that quotes the query if it hangs', async () => {
  const scenario = scenarioOf("await ask(await connect({ host: 'hanging' }), 'do $$ begin loop end loop; end $$')", {
    nodes: { hanging: bank() },
  });
  // Only the new node gets a new supervisor after this run.
  await printedBy('');
  const { SupervisedServer } = supervised;
  const spy = vi.spyOn(supervised, 'SupervisedServer').mockImplementation(function (launch, image) {
    return new SupervisedServer(launch, image, IS_NIGHTLY ? [] : ['--max-busy', '2000']);
  });
  onTestFinished(() => spy.mockRestore());
  await expect(run(scenario)).rejects.toMatchObject({
    name: 'ServerError',
    message: expect.stringContaining(`is still busy after ${sized(2, 20)} s of CPU time, with "Q`),
  });
});
