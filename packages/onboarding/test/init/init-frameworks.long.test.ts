/** Installs each app in `applications/repositories`, then runs `init`, `record` and `init` again. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { BuildOutputs } from '@barksim/processes';
import { beforeEach, expect, it } from 'vitest';
import { filesIn, IS_NIGHTLY, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- both packages share this logic for skipping tests
import { needPostgres } from '../../../servers/test/installed-servers.ts';
import { environmentOf } from '../../src/record/environment.ts';
import { runInit, runRecord, runScenario, withScenario } from '../support/commands.ts';
import { at, read } from '../support/project-folder.ts';

const APPS = fileURLToPath(new URL('../../../../applications/repositories', import.meta.url));

beforeEach((context) => {
  needPostgres(context);
});

/** Adds tarball URLs to the lock file. Without them, npm fetches every package's version list, which takes minutes. */
function addTarballUrls(): void {
  const lock = JSON.parse(read('package-lock.json'));
  const registry = execFileSync('npm', ['config', 'get', 'registry'], { encoding: 'utf8' }).replace(/\/?\n$/, '');
  for (const [folder, entry] of Object.entries<Record<string, string>>(lock.packages)) {
    if (entry['integrity'] === undefined) continue;
    const { name = folder.split('node_modules/').at(-1)!, version } = entry;
    entry['resolved'] = `${registry}/${name}/-/${path.basename(name)}-${version}.tgz`;
  }
  writeProject({ 'package-lock.json': lock });
}

function install(name: string): void {
  const cwd = workingDirectory();
  fs.cpSync(path.join(APPS, name), cwd, { recursive: true });
  addTarballUrls();
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--prefer-offline'], { cwd, stdio: 'pipe' });
  // This is the only barksim entry point that the apps themselves load.
  writeProject({
    'node_modules/barksim/package.json': { type: 'module', exports: { './prisma': './wasm-engine.js' } },
  });
  fs.cpSync('dist/prisma', at('node_modules/barksim'), { recursive: true });
}

function findBuild(): Promise<BuildOutputs> {
  return withScenario((scenario) => environmentOf(scenario).build!.prepare());
}

/** Onboards an app and returns the single build that all three commands share. */
async function onboard(name: string, data: string): Promise<BuildOutputs> {
  install(name);
  const before = [filesIn('.'), filesIn('node_modules')];
  expect(await runInit({ isYes: true, data })).toMatchObject({
    outcome: 'inconclusive',
    stdout: expect.stringContaining('The service listens'),
  });
  const build = await findBuild();
  expect(await runRecord(['node', path.join(APPS, 'browser.mjs')])).toMatchObject({
    outcome: 'pass',
    stdout: expect.not.stringContaining('The command failed'),
  });
  expect(await runInit()).toMatchObject({ outcome: 'pass', stdout: expect.not.stringContaining('To do') });
  expect(await findBuild()).toEqual(build);
  expect([filesIn('.').filter((each) => !['sim', '.github'].includes(each)), filesIn('node_modules')]).toEqual(before);
  return build;
}

// If the trial order changes, run `barksim fuzz service` in the onboarded app to find the failing trial.
it('finds a race in a recorded Next.js server action with Prisma 7, using a build-independent id', async () => {
  const build = await onboard('next', 'prisma/migrations');
  expect(read('sim/service.har')).toContain(createHash('sha1').update('app/actions.js:countVisit').digest('hex'));
  if (IS_NIGHTLY) {
    fs.appendFileSync(at('app/actions.js'), '// changed');
    expect(await findBuild()).not.toEqual(build);
  }
  const { text } = await runScenario('trial-1');
  expect(text).toContain('POST / action countVisit twice at once');
  expect(text).toContain('visits is 1 instead of 2');
  expect(text).toContain('SELECT Link to db (app/actions.js:6)');
});

it('finds a race in a Prisma 5 transaction under Nuxt, with TLS and without migrations', async () => {
  await onboard('nuxt', 'prisma/schema.prisma');
  expect(await runScenario('trial-0')).toMatchObject({
    verdict: 'violation',
    text: expect.stringContaining('POST /api/links twice at once'),
  });
});

it.for([
  ['react-router', 'Prisma 6 and its seed script', 'prisma/migrations && node prisma/seed.js'],
  ['sveltekit', 'drizzle-kit', 'npm run db:push'],
] as const)('passes a correct %s form, on SQLite with %s', async ([name, , data]) => {
  await onboard(name, data);
  const { verdict, text, remarks } = await runScenario('trial-0');
  expect({ verdict, text }).toEqual({ verdict: 'pass', text: '' });
  expect(remarks.filter(({ kind }) => kind === 'warning')).toEqual([]);
});
