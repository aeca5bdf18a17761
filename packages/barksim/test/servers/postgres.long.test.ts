/** Tests the CLI with real PostgreSQL: replaying without a server, and the ways a campaign can end. */
import { execFileSync, type ChildProcess } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import zlib from 'node:zlib';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { workingDirectory } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { needPostgres } from '../../../servers/test/installed-servers.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { listServerProcesses } from '../../../servers/test/server-processes.ts';
import {
  assertHoldsInProject,
  barksim,
  failureFilesIn,
  parsed,
  spawnBarksim,
  type Ended,
} from '../support/run-barksim.ts';

const PACKAGE = fileURLToPath(new URL('../..', import.meta.url));

const SCENARIOS = `
import { defineScenario, nodeProcess } from 'barksim';
import { postgresServer } from 'barksim/servers';
import { ask, deposit } from './bank.js';

const LOST = { 'no deposit is lost': 'select balance from account where balance <> (select count(*) from deposit)' };
const db = (options) => postgresServer({ sql: 'schema.sql', ...options });
const program = (sql) => nodeProcess('ask.js', { args: [sql], waitFor: ['db:5432'] });

export const race = defineScenario({
  name: 'race',
  nodes: { db: db({ always: LOST }) },
  workload: { deposit },
  test: { steps: 6 },
  faults: [],
});
export const eventually = defineScenario({
  name: 'at-the-end',
  nodes: { db: db({ eventually: LOST }), app: program('insert into deposit default values') },
  duration: '2s',
});
export const login = defineScenario({
  name: 'login',
  nodes: { db: db({ eventually: { fails: 'select 1' } }), app: program("select md5('a') as password") },
  duration: '1s',
  faults: [],
});
export const idle = defineScenario({ name: 'idle', nodes: { db: db(), app: program('select 1') }, faults: [] });
export const full = defineScenario({
  name: 'full',
  nodes: { db: db(), app: program("copy account to '/dev/full'") },
  faults: [],
});
export const hanging = defineScenario({
  name: 'hanging',
  nodes: { db: db(), app: program('do $$ begin loop end loop; end $$') },
  faults: [],
});`;

const PROJECT = {
  'package.json': '{ "type": "module" }',
  'schema.sql': 'create table account as select 0 as balance; create table deposit ();',
  'bank.sim.js': SCENARIOS,
  'bank.js': `
    import pg from 'pg';
    export async function ask(sql) {
      const client = new pg.Client('postgres://postgres@db').on('error', () => {});
      await client.connect();
      return client.query(sql).finally(() => client.end());
    }
    export async function deposit() {
      const { rows } = await ask('select balance from account');
      await ask('insert into deposit default values; update account set balance = ' + (rows[0].balance + 1));
    }`,
  'ask.js': "import { ask } from './bank.js'; await ask(process.argv[2]).catch(() => {});",
};

const inProject = (name: string): string => path.join(workingDirectory(), name);
const edit = (name: string, change: (text: string) => string): void =>
  fs.writeFileSync(inProject(name), change(fs.readFileSync(inProject(name), 'utf8')));

/** An environment with no server, compiler or cache. */
const NOTHING = { PATH: '', BARKSIM_POSTGRES: '/none', CC: '/none', BARKSIM_CACHE: '/dev/null/none' };
const ONLY_PROGRESS = expect.stringMatching(/^(?:building the HTML page \(.*\n)*$/);

beforeEach((context) => {
  needPostgres(context);
  for (const [name, text] of Object.entries(PROJECT)) fs.writeFileSync(inProject(name), text);
  fs.mkdirSync(inProject('node_modules'));
  fs.symlinkSync(PACKAGE, inProject('node_modules/barksim'));
  fs.symlinkSync(path.join(PACKAGE, 'node_modules/pg'), inProject('node_modules/pg'));
});

const found = new Map<string, Record<string, string>>();

/** Writes a scenario's original and shrunk failure files and returns their paths. The files are cached across tests. */
async function failuresOf(scenario: string): Promise<[whole: string, small: string]> {
  if (!found.has(scenario)) {
    const ended = await barksim(['fuzz', scenario, '--bail', '--no-shrink']);
    expect(ended).toMatchObject({ status: 1 });
    await barksim(['shrink', `sim/failures/${failureFilesIn('sim/failures')[0]}`, '--max-events', '3000']);
    const files = failureFilesIn('sim/failures').map((name) => `sim/failures/${name}`);
    found.set(scenario, Object.fromEntries(files.map((file) => [file, fs.readFileSync(inProject(file), 'utf8')])));
  }
  fs.mkdirSync(inProject('sim/failures'), { recursive: true });
  for (const [file, text] of Object.entries(found.get(scenario)!)) fs.writeFileSync(inProject(file), text);
  const files = Object.keys(found.get(scenario)!);
  expect(files).toEqual([expect.any(String), expect.stringMatching(/\.small\.json$/)]);
  return files as [string, string];
}

const replay = async (file: string, env = {}): Promise<any> =>
  parsed(await barksim(['replay', file, '--json'], { env }));

/** Returns the exit status if the output contains the message once and no stack trace, and the output otherwise. */
function statusWithOnly(message: string, { status, stdout, stderr }: Ended): number | string | null {
  const output = stdout + stderr;
  const isOnce = output.replaceAll(/\s+/g, ' ').split(message).length === 2;
  return isOnce && !/^\s+at .*:\d+:\d+/m.test(output) ? status : output;
}

/** Makes `process.platform` report macOS to everything except oxc, whose addons are only installed for Linux. */
function pretendMacOs(): void {
  const original = Object.getOwnPropertyDescriptor(process, 'platform')!;
  onTestFinished(() => void Object.defineProperty(process, 'platform', original));
  Object.defineProperty(process, 'platform', {
    get: () => (new Error().stack!.includes('/oxc-') ? 'linux' : 'darwin'),
  });
}

describe('a failure file', () => {
  it.each(['race', 'at-the-end'])('from %s replays and opens on a system without a server', async (scenario) => {
    const [whole, small] = await failuresOf(scenario);
    const env = NOTHING;
    pretendMacOs();
    for (const file of [whole, small]) {
      const { outcome, fingerprint, saved } = await replay(file, env);
      expect([outcome, fingerprint]).toEqual(['reproduced', saved.fingerprint]);
    }
    expect(await barksim(['view', small, '--out', 'page.html'], { env })).toMatchObject({
      status: 0,
      stderr: ONLY_PROGRESS,
    });
    expect(fs.readFileSync(inProject('page.html'), 'utf8')).toContain('no deposit is lost');
    const { stdout, stderr } = await barksim(['debug', small], {
      env,
      input: 'violation\nback 9\nquery select 1\nviolation\n',
    });
    expect(stdout.match(/no deposit is lost/g)!.length).toBeGreaterThan(1);
    expect(stdout + stderr).toContain('the real PostgreSQL runs only on Linux');
  });

  it('replays on a machine that forbids ptrace, where a campaign fails with a single error', async () => {
    const [whole] = await failuresOf('race');
    const source = path.join(PACKAGE, 'test/servers/forbid-ptrace.c');
    execFileSync('cc', ['-shared', '-fPIC', '-o', inProject('forbid-ptrace.so'), source]);
    // A seccomp filter is permanent, so it needs a new process. This path cannot contain spaces.
    const env = { LD_PRELOAD: './forbid-ptrace.so' };
    expect(parsed(await spawnBarksim(['replay', whole, '--json'], { env }))).toMatchObject({ outcome: 'reproduced' });
    const ended = await spawnBarksim(['fuzz', 'race', '--seeds', '4', '--workers', '2'], { env });
    expect(statusWithOnly('this machine forbids ptrace', ended)).toBe(2);
  });

  it('with a credential in its server recording causes one warning, and its page has no recording', async () => {
    const { stderr } = await barksim(['fuzz', 'login', '--seeds', '2', '--out', 'out']);
    expect(stderr.match(/contains a credential that db sent/g)).toHaveLength(1);
    const page = fs.readdirSync(inProject('out')).find((name) => name.endsWith('.html'));
    const [, packed] = /id="content">([^<]*)/.exec(fs.readFileSync(inProject(`out/${page}`), 'utf8'))!;
    const content = zlib.gunzipSync(Buffer.from(packed!, 'base64')).toString();
    expect(content).toContain('as password');
    expect(content).not.toMatch(/"serverRecordings"|0cc175b9c0f1/);
  });

  it('with a string that the scenario never generates is refused by every command and by a test', async () => {
    const [, small] = await failuresOf('race');
    edit(small, (text) => text.replace(/"settings": ?null/, '"settings": "copy"'));
    const message = 'the scenario never generates settings = "copy"';
    for (const command of ['replay', 'view', 'debug', 'shrink'])
      expect(statusWithOnly(message, await barksim([command, small]))).toBe(2);
    await expect(assertHoldsInProject('race', { seeds: 1 })).rejects.toThrow(message);
  });

  it('fails a test without a server', async () => {
    await failuresOf('race');
    pretendMacOs();
    await expect(assertHoldsInProject('race', { seeds: 1 }, NOTHING)).rejects.toThrow(
      'race still fails when replaying',
    );
  });

  it('whose code has changed gives a single error without the server, and a notice with it', async () => {
    const [, small] = await failuresOf('at-the-end');
    edit('bank.js', (text) => text.replace('query(sql)', 'query(sql.toUpperCase())'));
    expect(statusWithOnly('BARKSIM_POSTGRES is /none', await barksim(['replay', small], { env: NOTHING }))).toBe(2);
    expect(await replay(small)).toMatchObject({ outcome: 'reproduced', hasDroppedRecordings: true });
    expect(await barksim(['view', small, '--out', 'page.html'])).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('their saved replies in the failure file no longer match'),
    });
    expect((await barksim(['debug', small], { input: 'violation\nquery select 6 * 7\n' })).stdout).toMatch(/^42$/m);
  });
});

describe('a server', () => {
  const WAITING = { timeout: 120_000, interval: 100 };
  const directories = (): string[] => fs.readdirSync(inProject('tmp')).filter((name) => name.includes('server'));
  const inTemporaryFolder = (args: string[], onStart: (child: ChildProcess) => void): Promise<Ended> =>
    spawnBarksim(args, { env: { TMPDIR: inProject('tmp') }, onStart });

  /** Sends a signal while the server is running a query, then waits until all its processes are gone. */
  async function interrupt(target: 'barksim' | 'supervisor', signal: NodeJS.Signals): Promise<Ended> {
    fs.chmodSync(workingDirectory(), 0o755);
    fs.mkdirSync(inProject('tmp'));
    fs.chmodSync(inProject('tmp'), 0o1777);
    let pid = 0;
    const ended = inTemporaryFolder(['run', 'hanging'], (child) => void (pid = child.pid!));
    const supervisor = await vi.waitFor(() => {
      const processes = listServerProcesses(pid);
      expect(processes.some(({ parent, userSeconds }) => parent !== pid && userSeconds > 0.5)).toBe(true);
      return processes.find(({ parent }) => parent === pid)!;
    }, WAITING);
    process.kill(target === 'barksim' ? pid : supervisor.pid, signal);
    await ended;
    await vi.waitFor(() => expect(listServerProcesses(pid)).toEqual([]), WAITING);
    return ended;
  }

  it.each(['SIGINT', 'SIGTERM', 'SIGKILL'] as const)(
    'leaves no process or directory behind if barksim receives %s',
    async (signal) => {
      const { stdout, stderr } = await interrupt('barksim', signal);
      expect(stdout + stderr).not.toContain('still busy');
      expect(directories()).toEqual([]);
    },
  );

  it('causes an error if its supervisor is killed, and the next start removes its directory', async () => {
    expect(statusWithOnly('was killed from outside', await interrupt('supervisor', 'SIGKILL'))).toBe(3);
    const [stale] = directories();
    expect(stale).toBeDefined();
    await barksim(['run', 'idle'], { env: { TMPDIR: inProject('tmp') } });
    expect(directories()).not.toContain(stale);
  });

  it('lets a campaign exit as interrupted if Ctrl-C stops the compiler', async () => {
    // Interrupt this fake compiler together with barksim, as a terminal would.
    fs.writeFileSync(inProject('cc'), `#!/bin/sh\nln -s $$ "${inProject('pid')}" && exec sleep 600`, { mode: 0o755 });
    const env = { CC: inProject('cc'), BARKSIM_CACHE: inProject('cache') };
    let pid = 0;
    const ended = spawnBarksim(['fuzz', 'idle', '--workers', '1'], {
      env,
      onStart: (child) => void (pid = child.pid!),
    });
    const compiler = await vi.waitFor(() => Number(fs.readlinkSync(inProject('pid'))), WAITING);
    for (const each of [pid, compiler]) process.kill(each, 'SIGINT');
    expect(statusWithOnly('interrupted', await ended)).toBe(130);
  });

  it('causes a single error if it fails during a campaign', async () => {
    const ended = await barksim(['fuzz', 'full', '--workers', '2']);
    expect(statusWithOnly('is full, and real servers keep their files there', ended)).toBe(3);
  });

  it('causes a single error if it or the compiler is missing', async () => {
    const args = ['fuzz', 'race', '--workers', '2'];
    expect(statusWithOnly('BARKSIM_POSTGRES is /none', await barksim(args, { env: NOTHING }))).toBe(2);
    const withoutCompiler = { CC: '/none', BARKSIM_CACHE: inProject('cache') };
    expect(statusWithOnly('Install a compiler: sudo ', await barksim(args, { env: withoutCompiler }))).toBe(2);
  });
});
