/** A simulated process cannot reach the real disk, network or clock by accident. */
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import util from 'node:util';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { callFromEventLoop, runSeed, type Scenario } from '@barksim/sim-core';
import { skipForMissing, SLOW } from '../../../../testing/test-kit.ts';
import { findLinuxCopy, IS_LINUX_X64 } from '../../src/bindings/linux-modules.ts';
import { findLinuxErrno, FS_CONSTANTS, OS_CONSTANTS } from '../../src/node-internals/linux-constants.ts';
import { toHostPath, toSimulatedPath } from '../../src/paths/paths.ts';
import { runPrograms, scenarioOf, writeFiles } from '../support/run-programs.ts';
import { ATTACKS, programOf } from './attacks.ts';
import { OBSERVING_FILES, readObservations } from './observing-files.mjs';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-attacks-'));
afterAll(() => fs.rmSync(folder, { recursive: true }));

async function outputOf(main: string, files: Record<string, string> = {}): Promise<readonly string[]> {
  return (await runPrograms({ main }, { files })).output['main']!;
}

it.each(ATTACKS)('simulates or refuses: %s', async (_name, attack) => {
  const output = await outputOf(`import './attack.cjs';`, { 'attack.cjs': programOf(attack) });
  expect(output.at(-1)).toMatch(attack.outcome);
});

/** Runs Node.js under strace. Returns its output and any calls that open sockets, change files or start programs. */
function observe(args: readonly string[]): { readonly stdout: string; readonly effects: readonly string[] } {
  const log = path.join(folder, 'strace.log');
  const options = ['-f', '-qq', '--seccomp-bpf', '-e', 'trace=socket,connect,bind,%file', '-o', log];
  // strace can't see io_uring operations.
  const env = { ...process.env, UV_USE_IO_URING: '0', NODE_DISABLE_COMPILE_CACHE: '1' };
  const { stdout, stderr, status } = spawnSync('strace', [...options, process.execPath, ...args], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(stderr);
  const isRead =
    /^\d+ +(?:<\.\.\.|---|(?:\w*stat\w*|\w*access\w*|readlink\w*|getcwd)\(|open(?:at)?\(.*O_RDONLY(?!.*O_CREAT))/;
  // The first call starts Node.js.
  const calls = fs.readFileSync(log, 'utf8').trim().split('\n').slice(1);
  return { stdout, effects: calls.filter((call) => !isRead.test(call)) };
}

it('strace shows that no attack opens a socket, changes a file or starts a program', SLOW, (context) => {
  if (spawnSync('strace', ['-o', os.devNull, 'true']).status !== 0)
    skipForMissing(context, 'strace', 'run `npm run install-test-tools`, on Linux');
  const control = observe(['-e', `fs.writeFileSync('control', ''); net.connect(9, '127.0.0.1').on('error', () => {})`]);
  expect(control.effects.join('\n')).toMatch(/"control", O_WRONLY[^]*socket\(AF_INET/);

  const files = ATTACKS.map(([, attack], at) => {
    const file = path.join(folder, `attack-${at}.cjs`);
    fs.writeFileSync(file, programOf(attack));
    return file;
  });
  const { stdout, effects } = observe([path.join(import.meta.dirname, 'run-files.mjs'), ...files]);
  expect(JSON.parse(stdout)).toEqual(ATTACKS.map(([, { outcome }]) => expect.stringMatching(outcome)));
  expect(effects).toEqual([]);
});

it('blocks an unclassified global and leaves its value unchanged', async () => {
  const reachOut = vi.fn<() => void>();
  Object.assign(globalThis, { reachOut, realPool: { query: reachOut } });
  onTestFinished(() => ['reachOut', 'realPool'].forEach((name) => Reflect.deleteProperty(globalThis, name)));
  const output = await outputOf(`
    for (const use of [() => reachOut(), () => globalThis.realPool.query()])
      try { use(); } catch (error) { console.log(error.message); }`);
  expect(output.filter((line) => !line.startsWith('barksim refused'))).toEqual([
    expect.stringMatching(/^the global reachOut: not available .* does not know whether it is safe/),
    expect.stringMatching(/^the global realPool: not available/),
  ]);
  expect(reachOut).not.toHaveBeenCalled();
  expect(Reflect.get(globalThis, 'reachOut')).toBe(reachOut);
});

it.for(['fetch', 'WebSocket'].filter((name) => name in globalThis))(
  'refuses %s in a check if the scenario has processes',
  async (name) => {
    const scenario = scenarioOf({ main: 'setInterval(() => {}, 1_000);' });
    const check = (): undefined => void Reflect.construct(Reflect.get(globalThis, name), ['ws://127.0.0.1:9/']);
    const deadlines = [{ property: 'stays-inside', atMicros: 5, expected: '', check }];
    const build: Scenario['build'] = (...args) => ({ ...scenario.build(...args), deadlines });
    await expect(callFromEventLoop(() => runSeed({ ...scenario, build }, '1'))).rejects.toThrow(
      new RegExp(`${name}.*: not available`),
    );
  },
);

it('does not let an expose() callback access real files', async () => {
  const main = `
    import fs from 'node:fs';
    import { expose } from 'barksim/inside';
    expose('size', () => fs.readFileSync('package.json').length);`;
  const { report } = await runPrograms({ main });
  expect(report.violations[0]?.seen).toContain('file access in an expose() callback: not available');
});

it('lets a program replace a refused global', async () => {
  const main = `globalThis.PerformanceMark = class { name = 'own' }; console.log(new PerformanceMark().name);`;
  expect(await outputOf(main)).toEqual(['own']);
});

it('reports a refused call even if the program catches the error', async () => {
  expect(await outputOf(`try { process.binding('fs'); } catch {}`)).toEqual(['barksim refused process.binding']);
});

it('names the package that made a refused call, not the one that contains it', async () => {
  const files = {
    'node_modules/outer/index.js': `require('@scope/inner');`,
    'node_modules/outer/node_modules/@scope/inner/index.js': `process.binding('fs');`,
  };
  expect((await outputOf(`import 'outer';`, files)).at(-1)).toMatch(
    /process\.binding, called by the package @scope\/inner: not available/,
  );
});

it('explains what to do about import() in generated code', async () => {
  const output = await outputOf(`await new Function('return imp' + 'ort("node:fs")')();`);
  expect(output.at(-1)).toMatch(/import\(\) in node:vm, or in dynamically built code .*: not available/);
});

it('refuses such an import() even if barksim has compiled the same text for another module', async () => {
  const files = { 'known.mjs': `new Function('return import("node:os")');` };
  const output = await outputOf(`import './known.mjs'; await new Function('return imp' + 'ort("node:os")')();`, files);
  expect(output.at(-1)).toMatch(/not available/);
});

it('reads and writes a whole file with the same system calls on every version of Node.js', async () => {
  const eventsOf = async (call: string): Promise<number> => {
    const main = `import fs from 'node:fs'; fs.writeFileSync('a', 'data'); ${call};`;
    return (await runPrograms({ main })).report.events;
  };
  const calls = [
    `fs.promises.writeFile('a', 'x')`,
    `fs.writeFile('a', 'x', () => {})`,
    `fs.promises.readFile('a')`,
    `fs.readFile('a', 'utf8', () => {})`,
  ];
  const counts = [];
  for (const call of calls) counts.push((await eventsOf(call)) - (await eventsOf('')));
  expect(counts).toEqual([2, 3, 3, 3]);
});

it('gives programs POSIX paths', async () => {
  const main = `
    import os from 'node:os';
    import path from 'node:path';
    import { pathToFileURL } from 'node:url';
    console.log(path === path.posix, path.resolve('a', 'b'), pathToFileURL('a').href, JSON.stringify(os.EOL));`;
  expect(await outputOf(main)).toEqual([String.raw`true /app/a/b file:///app/a "\n"`]);
});

it('converts paths on a Windows host', () => {
  const given = [String.raw`C:\app\main.js`, String.raw`\\?\C:\app`, String.raw`data\a`];
  expect(given.map((each) => toSimulatedPath(each, path.win32))).toEqual(['/C:/app/main.js', '/C:/app', 'data/a']);
  expect(['/C:/app/main.js', '/C:', './a'].map((each) => toHostPath(each, path.win32))).toEqual([
    given[0],
    'C:\\',
    './a',
  ]);
  expect(toSimulatedPath(String.raw`data\a`, path.posix)).toBe(String.raw`data\a`);
});

it.runIf(IS_LINUX_X64)("has Linux's constants, and copies of Node's modules that work with them", () => {
  expect([{ ...OS_CONSTANTS }, FS_CONSTANTS]).toEqual([os.constants, fs.constants]);
  const errors = [...util.getSystemErrorMap()];
  expect(errors.filter(([errno, [code]]) => errno > -3_000 && findLinuxErrno(code) !== errno)).toEqual([]);
  const copy: typeof fs = findLinuxCopy('fs');
  expect(copy.promises).not.toBe(fs.promises);
  copy.writeFileSync(pathToFileURL(path.join(folder, 'copied')), 'text');
  expect(copy.globSync('copi*', { cwd: folder })).toEqual(['copied']);
});

it("gives the same random numbers to a thread's first user of globs as to a later one", SLOW, () => {
  const cwd = writeFiles({ 'main.mjs': `import fs from 'node:fs'; fs.globSync('*'); console.log(Math.random());` });
  const args = [path.join(import.meta.dirname, 'run-files.mjs'), 'main.mjs', 'main.mjs'];
  const [first, second] = JSON.parse(execFileSync(process.execPath, args, { cwd, encoding: 'utf8' }));
  expect(first).toMatch(/^0\.\d+/);
  expect(second).toBe(first);
});

/** Returns what a process observes in a project in `name`, which is reached through a link if `link` is given. */
function observeHost(name: string, env: NodeJS.ProcessEnv, link?: string): Record<string, unknown> {
  const files = Object.entries(OBSERVING_FILES);
  const cwd = writeFiles(Object.fromEntries(files.map(([file, text]) => [path.join(name, file), text])));
  if (link !== undefined) fs.symlinkSync(path.join(cwd, name), path.join(cwd, link), 'junction');
  const args = [path.join(import.meta.dirname, 'run-files.mjs'), path.join(link ?? name, 'main.mjs')];
  const stdout = execFileSync(process.execPath, args, { cwd, env: { ...process.env, ...env }, encoding: 'utf8' });
  return readObservations(stdout);
}

it('a process observes the same in any folder, locale and time zone', SLOW, () => {
  const ordinary = observeHost('shop', { LC_ALL: 'en_US.UTF-8', TZ: 'UTC' });
  expect(JSON.stringify(ordinary)).not.toContain(pathToFileURL(path.join(import.meta.dirname, '../..')).href);
  expect(ordinary['typedStack']).toContain('(/app/typed.ts:4:37)');
  const awkward = observeHost('Shöp (copy) at 10%', { LC_ALL: 'tr_TR.UTF-8', TZ: 'Asia/Kolkata' }, 'my link');
  expect(awkward).toEqual(ordinary);
});
