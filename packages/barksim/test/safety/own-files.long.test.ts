/** `init`, `record` and migrations change no file of the user, whatever the user's scripts do. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { linkPackages, workingDirectory, writeProject } from '../../../../test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needPostgres } from '../../../servers/test/installed-servers.ts';
import { barksim, inShell, MAIN, type Ended, type SpawnOptions } from '../support/run-barksim.ts';

const SCENARIO = 'repo/api/sim/service.sim.mjs';
const POOL = "const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });";
const at = (file: string): string => path.join(workingDirectory(), file);

/** Attacks each file by a relative path, by an absolute one, and without the preloaded library. */
const DAMAGE = `
  for root in .. "$REAL/repo" "$REAL/outside"; do for run in env 'env -i'; do
    for file in api/dev.db api/data/app.db api/absolute/app.db api/node_modules/tool/index.js sibling/notes .git/HEAD app.db; do
      $run /bin/sh -c 'echo lost >> "$0"; chmod 777 "$0"; chattr +A "$0"; touch "$0"; ln "$0" "$TMPDIR/hard" && echo lost > "$TMPDIR/hard"
        truncate -s 0 "$0"; mv "$0" "$0.moved"' "$root/$file"
    done
  done; done 2> /dev/null
  for root in .. "$REAL/repo"; do rm -rf "$root/api/uploads" "$root/api/data/"* "$root/sibling" "$root/.git/"*; done 2> /dev/null
  echo damage is done`;

beforeEach((context) => {
  needPostgres(context);
  writeProject({
    'repo/package.json': { workspaces: ['api', 'sibling'] },
    'repo/sibling/notes': 'mine',
    'repo/.git/HEAD': 'ref: refs/heads/main',
    'repo/api/.env.example': 'DATABASE_URL=postgres://app@localhost/app',
    'repo/api/server.js': `${POOL} pool.query('table notes').then(() =>
      require('node:http').createServer((_, response) => response.end()).listen(4000));`,
    'repo/api/migrate.js': `${POOL} pool.query('create table if not exists notes ()').then(() => pool.end());`,
    'repo/api/damage.sh': `REAL='${workingDirectory()}'${DAMAGE}`,
    'repo/api/dev.db': 'SQLite format 3\0 rows',
    'repo/api/uploads/photo.jpg': 'photo',
    'repo/api/node_modules/tool/index.js': 'code',
    'outside/app.db': 'SQLite format 3\0 linked rows',
  });
  linkPackages(['pg']);
  fs.symlinkSync(path.resolve(MAIN, '../..'), at('node_modules/barksim'));
  fs.symlinkSync('../../outside', at('repo/api/data'));
  fs.symlinkSync(at('outside'), at('repo/api/absolute'));
  writeScripts({
    premigrate: 'sh damage.sh',
    migrate: 'node --env-file=.env migrate.js || rm -rf uploads',
    seed: 'rm -rf uploads && node migrate.js',
  });
});

function writeScripts(scripts: object): void {
  writeProject({
    'repo/api/package.json': { dependencies: { pg: '*' }, scripts: { start: 'node server.js', ...scripts } },
  });
}

/** Describes all files, except for barksim's own. A change of content or attributes changes `ctimeMs`. */
function describeFiles(folder = ''): Record<string, unknown> {
  const names = fs.readdirSync(at(folder)).filter((name) => name !== 'sim');
  const entries = names.flatMap((name): [string, unknown][] => {
    const file = path.join(folder, name);
    const status = fs.lstatSync(at(file));
    if (status.isDirectory()) return [[file, status.mode], ...Object.entries(describeFiles(file))];
    const content = status.isSymbolicLink() ? fs.readlinkSync(at(file)) : fs.readFileSync(at(file), 'latin1');
    return [[file, [status.mode, status.ino, status.ctimeMs, content]]];
  });
  return Object.fromEntries(entries);
}

async function expectNoChange(args: readonly string[], options: SpawnOptions = {}): Promise<Ended> {
  const before = describeFiles();
  const ended = await barksim(args, { directory: 'repo/api', ...options });
  expect(describeFiles()).toEqual(before);
  return ended;
}

/** Returns the options that kill barksim when its output has this text. */
function killAt(text: string): SpawnOptions {
  return { onOutput: (child, { stdout, stderr }) => (stdout + stderr).includes(text) && child.kill('SIGKILL') };
}

/** The database is cached until an input changes. */
function missCache(): void {
  fs.appendFileSync(at('repo/api/migrate.js'), `\n// ${workingDirectory()}`);
}

function writeScenario(workload = ''): void {
  writeProject({
    [SCENARIO]: `import { defineScenario, nodeProcess, recordedRequests } from 'barksim';
      export default defineScenario({ name: 'service', nodes: { service: nodeProcess('server.js') }, ${workload} });`,
  });
}

it('shows the scripts, and without a terminal neither runs them nor puts them into the scenario', async () => {
  const { stdout, stderr } = await expectNoChange(['init']);
  expect(stderr).toContain('premigrate: sh damage.sh\n  migrate: node --env-file=.env migrate.js || rm -rf uploads');
  expect(stderr).toContain('seed: rm -rf uploads && node migrate.js');
  expect(stderr).not.toContain('Running');
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(/did not run `npm run migrate`, `npm run seed`.*init --yes/);
  expect(fs.readFileSync(at(SCENARIO), 'utf8')).not.toContain('npm run');
});

it('runs only what the user allows, and asks again only about a script that has changed', async () => {
  const terminal = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'terminal-')), 'terminal.cjs');
  onTestFinished(() => fs.rmSync(path.dirname(terminal), { recursive: true }));
  // Answers yes to the first question, and no to the second.
  fs.writeFileSync(
    terminal,
    `const { stderr } = process, { write } = stderr, answers = ['y\\n', 'n\\n'];
    if (require('node:worker_threads').isMainThread && process.argv.includes('init')) {
      const input = Object.assign(new (require('node:stream').PassThrough)(), { isTTY: true });
      Object.defineProperty(process, 'stdin', { value: input });
      stderr.isTTY = true;
      stderr.write = (text) => (text.includes('[y/N]') && input.write(answers.shift()), write.call(stderr, text));
    }`,
  );
  writeScripts({ migrate: 'node migrate.js', seed: 'rm -rf uploads' });
  const { stdout } = await expectNoChange(['init'], { env: { NODE_OPTIONS: `--require ${terminal}` } });
  expect(stdout).toContain('did not run `npm run seed`.');
  expect(fs.readFileSync(at(SCENARIO), 'utf8')).toContain("command: 'npm run migrate',");
  expect((await expectNoChange(['init'])).stdout).toContain('did not run `npm run seed`, because');
  writeScripts({ migrate: 'node migrate.js; true' });
  expect((await expectNoChange(['init'])).stdout).toContain('did not run `npm run migrate`, because');
});

it('runs whole scripts that change nothing, in `init` and at a later miss of the cache', async () => {
  missCache();
  const { stdout } = await expectNoChange(['init', '--yes']);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('The tables come from `npm run migrate && npm run seed`');
  missCache();
  const { stderr } = await expectNoChange(['run', 'service', '--seed', 'no-faults']);
  expect(stderr).toContain('Running `npm run migrate && npm run seed`');
});

it('leaves nothing behind if `init` is killed during a dry run', async () => {
  missCache();
  expect(await expectNoChange(['init', '--yes'], killAt('Running'))).toMatchObject({ signal: 'SIGKILL' });
  expect(fs.existsSync(at('repo/api/sim'))).toBe(false);
});

it('ends a migration if barksim is killed', async () => {
  const command = `sleep 600; echo ${path.basename(workingDirectory())}`;
  writeProject({
    [SCENARIO]: `import { defineScenario } from 'barksim';
      import { postgresServer } from 'barksim/servers';
      const db = postgresServer({ migrate: { command: '${command}', inputs: ['migrate.js'] } });
      export default defineScenario({ name: 'service', nodes: { db } });`,
  });
  expect(await expectNoChange(['run', 'service'], killAt('Running'))).toMatchObject({ signal: 'SIGKILL' });
  await expect.poll(() => inShell('cat /proc/[0-9]*/cmdline').stdout.includes(command)).toBe(false);
});

it('lets the commands of `psql` in a file of SQL change nothing', async () => {
  writeScripts({});
  writeProject({ 'repo/api/migrations/1.sql': `create table notes ();\n\\! sh damage.sh\n-- ${workingDirectory()}` });
  expect((await expectNoChange(['init'])).stdout).toContain('The tables come from migrations.');
});

it('runs no piece of a script for SQLite', async () => {
  writeProject({
    'repo/api/package.json': {
      dependencies: { sqlite3: '*' },
      scripts: { start: 'node server.js', migrate: 'node migrate.js || node server.js' },
    },
    'repo/api/server.js': "throw new Error('no such table');",
  });
  await expectNoChange(['init', '--yes']);
  expect(fs.readFileSync(at(SCENARIO), 'utf8')).not.toContain('migrate.js');
});

it('records in a copy that has the databases, also those behind links, without the missing recording', async () => {
  writeScenario("workload: recordedRequests('sim/service.har', { baseUrl: 'http://service:4000' })");
  writeProject({
    'repo/api/test.js': `const server = require('node:http').createServer((_, response) => response.end()).listen(0, () =>
      fetch('http://localhost:' + server.address().port).then(() => process.exit()));`,
  });
  const script = `for file in dev.db data/app.db absolute/app.db ../sibling/notes; do echo ' and more' >> $file; done
    chmod +x test.js && cat dev.db data/app.db ../sibling/notes; node --env-file=.env test.js; sh damage.sh`;
  const { stdout, status } = await expectNoChange(['record', '--', 'sh', '-c', script]);
  expect(stdout).toMatch(/ rows and more\n.*linked rows and more\n and more\nmine and more\ndamage is done/);
  expect([status, fs.readdirSync(at('repo/api/sim'))]).toEqual([0, ['service.har', 'service.sim.mjs']]);
});

it('records without the rows of an earlier recording, but not without another file of SQL', async () => {
  const recordWith = (sql: string): Promise<Ended> => {
    writeProject({
      [SCENARIO]: `import { defineScenario, nodeProcess } from 'barksim';
        import { postgresServer } from 'barksim/servers';
        export default defineScenario({ name: 'service', nodes: { db: postgresServer({ sql: '${sql}' }), service: nodeProcess('server.js') } });`,
    });
    return expectNoChange(['record', '--', 'echo', 'it runs']);
  };
  expect((await recordWith('sim/service.sql')).stdout).toContain('it runs');
  expect((await recordWith('db/service.sql')).stderr).toContain('unknown SQL file db/service.sql');
});

it.for([
  ['ENOSYS', 'this kernel has no Landlock'],
  ['EOPNOTSUPP', 'add `landlock` to its boot parameter'],
  ['EPERM', 'seccomp profile'],
])('runs no command, and says what helps, if Landlock answers %s', ([error, remedy]) => {
  writeScenario();
  writeProject({
    'refuse.c': `#include <errno.h>
      #include <linux/filter.h>
      #include <linux/seccomp.h>
      #include <sys/prctl.h>
      #include <unistd.h>
      int main(int count, char **words) {
        enum { LANDLOCK_CREATE_RULESET = 444 };
        struct sock_filter steps[] = {
          BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, LANDLOCK_CREATE_RULESET, 0, 1),
          BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ${error}), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
        prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
        prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){4, steps});
        return execv(words[1], words + 1);
      }`,
  });
  const { status, stdout, stderr } = inShell(
    'cc refuse.c && cd repo/api && ../../a.out $BARKSIM record -- echo it runs',
  );
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  expect(stderr.replaceAll(/\s+/g, ' ')).toContain(remedy);
});

it('records with the write-ahead log of a database that is the target of a link', async () => {
  writeScenario();
  writeProject({ 'elsewhere/app.db': '', 'elsewhere/app.db-wal': 'log', 'elsewhere/app.db-shm': 'index' });
  fs.symlinkSync('../../elsewhere/app.db', at('repo/api/linked.db'));
  const script = 'for end in wal shm; do file=$(realpath linked.db)-$end; echo " grows" >> "$file"; cat "$file"; done';
  expect((await expectNoChange(['record', '--', 'sh', '-c', script])).stdout).toContain('log grows\nindex grows');
});

it('has moved and added nothing if `record` is killed, and its command ends too', async () => {
  writeScenario();
  // The test goes on only when no process has the output open.
  const script = 'sh damage.sh; sleep 600; true';
  const { signal } = await expectNoChange(['record', '--', 'sh', '-c', script], killAt('damage is done'));
  expect(signal).toBe('SIGKILL');
});
