/** The whole path through the apps of `applications/repositories`: install, `init`, `record`, `init`. */
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeEach, expect, it } from 'vitest';
import { filesIn, SLOW, workingDirectory } from '../../../../../test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needPostgres } from '../../../../servers/test/installed-servers.ts';
import { barksim, MAIN } from '../../support/run-barksim.ts';

const ROOT = fileURLToPath(new URL('../../../../../', import.meta.url));
const APPS = path.join(ROOT, 'applications/repositories');
/** The date takes the place of four lock files. */
const INSTALL = ['install', '--ignore-scripts', '--no-audit', '--prefer-offline', '--before=2026-12-30'];

/** Runs barksim, checks its exit status, and returns all its output in one line. */
type Run = (status: number, ...args: string[]) => Promise<string>;

beforeEach((context) => void needPostgres(context));

/** These frameworks need a later Node.js than barksim does. */
async function install(name: string): Promise<Run> {
  const { nodeBinary } = await import(path.join(ROOT, 'scripts/node-versions/node-binary.mjs'));
  const { file: node, problem } = await nodeBinary(ROOT, 24);
  expect(problem).toBeUndefined();
  const cwd = workingDirectory();
  const env = { PATH: `${path.dirname(node)}:${process.env['PATH']}` };
  fs.cpSync(path.join(APPS, name), cwd, { recursive: true });
  await promisify(execFile)('npm', INSTALL, { cwd, env: { ...process.env, ...env } });
  fs.symlinkSync(path.join(MAIN, '../..'), path.join(cwd, 'node_modules/barksim'));
  return async (status, ...args) => {
    const ended = await barksim(args, { node, env });
    expect(ended).toEqual({ ...ended, status });
    return (ended.stderr + ended.stdout).replaceAll(/\s+/g, ' ');
  };
}

async function onboard(name: string): Promise<Run> {
  const run = await install(name);
  const before = [filesIn('.'), filesIn('node_modules')];
  expect(await run(4, 'init', '--yes')).toContain('The service listens');
  await run(0, 'record', '--', 'node', path.join(APPS, 'browser.mjs'));
  expect(await run(0, 'init')).not.toMatch(/Running|To do/);
  expect([filesIn('.').filter((each) => !['sim', '.github'].includes(each)), filesIn('node_modules')]).toEqual(before);
  return run;
}

it('finds a race in a recorded server action of Next.js with Prisma 7, also after another build', SLOW, async () => {
  const run = await onboard('next');
  fs.appendFileSync(path.join(workingDirectory(), 'app/actions.js'), '// changed');
  const report = await run(1, 'run', 'service', '--seed', 'trial-1');
  expect(report).toContain('next build');
  expect(report).toContain('POST / action countVisit twice at once');
  expect(report).toContain('visits is 1 instead of 2');
  expect(report).toContain('SELECT Link to db (app/actions.js:6)');
});

it('finds a race in a transaction of Prisma 5 under Nuxt, with TLS and without migrations', SLOW, async () => {
  const run = await onboard('nuxt');
  expect(await run(1, 'run', 'service', '--seed', 'trial-0')).toContain('POST /api/links twice at once');
});

it.for([
  ['react-router', 'Prisma 6 and its seed script'],
  ['sveltekit', 'drizzle-kit'],
] as const)('passes a correct form of %s, on SQLite with %s', SLOW, async ([name]) => {
  const run = await onboard(name);
  expect(await run(0, 'run', 'service', '--seed', 'trial-0')).not.toContain('Warning');
});
