// @ts-check
/**
 * `npm run try-as-user`: installs barksim from a fresh tarball and takes a new user's first steps, both in an empty
 * folder and in a jest project. `-- --tarballs FOLDER` uses what `npm run check-packages -- --out FOLDER` has packed.
 *
 * `-- --tools all` tries all combinations of tools instead, and prints their versions (docs/reference/config.md).
 * `-- --tools 2,5` tries only these rows.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { packPackages, PUBLISHED, tarballsIn } from './packages/pack-packages.mjs';
import { raftSwarmFiles } from './user-projects/raft-swarm.mjs';
import {
  COMBINATIONS,
  packagesOf,
  projectFiles,
  serviceFiles,
  serviceScenario,
  TYPESCRIPT,
} from './user-projects/tools.mjs';
import { UserFolder } from './user-projects/user-folder.mjs';

/** @import { Tools } from './user-projects/tools.mjs' */

const TYPESCRIPT_FLAGS =
  '--noEmit --strict --skipLibCheck --allowImportingTsExtensions --module preserve --target es2023';
const PNPM = 'pnpm@12';
const REAL_REDIS_SCENARIO = `
import assert from 'node:assert/strict';
import { once } from 'node:events';
import net from 'node:net';
import { defineScenario } from 'barksim';
import { redisServer } from 'barksim/servers';

export default defineScenario({
  name: 'real',
  nodes: { redis: redisServer() },
  async finalCheck() {
    const socket = net.connect(6379, 'redis');
    socket.write('XLEN stream\\r\\n');
    assert.match(String(await once(socket, 'data')), /^:/);
    socket.end();
  },
});`;
/** Holds the tarballs and pnpm. */
const downloads = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-packages-'));

/**
 * Starts in an empty folder. Then adds an exercise, barkfs, a copy of the Raft swarm, and a real server.
 *
 * @param {UserFolder} folder
 * @param {string[]} tarballs barksim first
 */
async function tryEmptyFolder(folder, [barksim, barkfs]) {
  await folder.run('npm init --yes');
  await folder.run(`npm install --save-dev ${barksim}`);
  await tryUntestedService(folder);
  await followInit(folder, 'npx');

  await folder.run(`npm install ${TYPESCRIPT} ${barkfs}`);
  await folder.run('npx barksim learn replicated-master');
  await folder.run(`npx tsc ${TYPESCRIPT_FLAGS} sim/course/*/exercise.sim.ts`);

  const { exports } = JSON.parse(folder.read('node_modules/barksim/package.json'));
  // Only vitest can load `barksim/vitest`.
  const entries = Object.keys(exports).filter((entry) => !['./vitest', './package.json'].includes(entry));
  const modules = ['barkfs', 'barkfs/nodes', ...entries.map((entry) => `barksim${entry.slice(1)}`)];
  folder.write({ 'imports.mjs': modules.map((name) => `import '${name}';`).join('\n') });
  await folder.run('node imports.mjs');
  await folder.run('npx barkfs --help');
  if (fs.existsSync(path.join(folder.path, 'node_modules/barkfs/node_modules/barksim')))
    throw new Error('barkfs has its own copy of barksim: expected one engine for both packages');

  folder.write(raftSwarmFiles());
  await folder.run(`npx tsc ${TYPESCRIPT_FLAGS} copy/raft.sim.ts`);
  await folder.run('npx barksim fuzz copy/raft.sim.ts --seeds 10');

  if (process.platform === 'linux') await tryRealServer(folder);
  else console.log('  skipped: real servers run only on Linux');
}

/**
 * Runs `init` on a service that never writes anything, then removes the service.
 *
 * @param {UserFolder} folder
 */
async function tryUntestedService(folder) {
  folder.write({ 'server.cjs': "require('node:http').createServer((_, response) => response.end()).listen(4000);" });
  matches(await folder.run('npx barksim init', 4), /(listens\s+on\s+port\s+4000)/g);
  for (const name of ['server.cjs', 'sim']) fs.rmSync(path.join(folder.path, name), { recursive: true });
}

/**
 * Runs a real Redis with the prebuilt supervisor and no compiler, then with a compiler and no prebuilt supervisor.
 *
 * @param {UserFolder} folder
 */
async function tryRealServer(folder) {
  folder.write({ 'sim/real.sim.mjs': REAL_REDIS_SCENARIO });
  const run = 'BARKSIM_CACHE=cache npx barksim run sim/real.sim.mjs --seed no-faults';
  await folder.run(`CC=no-compiler ${run}`);
  await folder.run('rm -r node_modules/barksim/bundle/native/built');
  matches(await folder.run(`CC=no-compiler ${run}`, 2), /(Install\s+a\s+compiler)/g);
  await folder.run(run);
}

/**
 * Runs `barksim init --example`, and the commands that barksim prints.
 *
 * @param {UserFolder} folder
 * @param {string} exec the command that runs a locally installed binary, such as `npx`
 * @returns {Promise<string[]>} the files that were written
 */
async function followInit(folder, exec) {
  const output = await folder.run(`${exec} barksim init --example --yes`);
  const [test, campaign] = matches(output.slice(output.indexOf('Next:')), /^ +(\S.*?) {2}/gm);
  await folder.run(test);
  const [replay] = matches(await folder.run(`${campaign} --bail --no-shrink`, 1), /^Replay: (.*)$/gm);
  await folder.run(replay, 1);
  return matches(output, /^ *(\S+) +written$/gm);
}

/**
 * Adds barksim to a project whose tests pass. Then tests a correct service and a broken one.
 *
 * @param {UserFolder} folder
 * @param {Tools} tools
 * @param {string} barksim tarball
 * @returns {Promise<string>} a row of the table, with the versions that were installed
 */
async function tryTools(folder, tools, barksim) {
  const { manager, runner, modules, language } = tools;
  if (manager === 'pnpm' && !fs.existsSync(path.join(downloads, 'node_modules')))
    await folder.run(`npm install --prefix ${downloads} ${PNPM}`);
  folder.write(projectFiles(tools));
  // pnpm refuses to install packages with build scripts, such as those of jest, until the user decides about them.
  if (manager === 'pnpm') folder.write({ 'pnpm-workspace.yaml': 'strictDepBuilds: false' });
  const packages = packagesOf(tools);
  if (packages.length > 0) await folder.run(`${manager} add --save-dev ${packages.join(' ')}`);
  await folder.run(`${manager} add --save-dev ${barksim}`);
  const [scenario, test] = await followInit(folder, manager === 'npm' ? 'npx' : 'pnpm exec');

  const serviceTest = folder
    .read(test)
    .replaceAll('counter', 'service')
    .replace('seeds: 200', 'seeds: 5, shrink: false');
  folder.write({
    ...serviceFiles(tools, false),
    [scenario.replace('counter', 'service')]: serviceScenario(tools),
    [test.replace('counter', 'service')]: serviceTest,
  });
  await folder.run(`${manager} test`);
  folder.write(serviceFiles(tools, true));
  fs.rmSync(path.join(folder.path, test));
  matches(await folder.run(`${manager} test`, 1), /(Violated: the first request counts once)/g);

  if (runner === 'jest@30') await tryImportsInJest(folder, tools, test);

  /** @param {string} name */
  const installed = (name) => JSON.parse(folder.read(`node_modules/${name}/package.json`)).version;
  const name = runner.replace(/@.*/, '');
  const cells = [
    `${manager} ${(await folder.run(`${manager} --version`)).trim()}`,
    runner === 'node:test' ? runner : `${name} ${installed(name)}`,
    modules,
    language === 'TypeScript' ? `TypeScript ${installed('typescript')}` : language,
  ];
  if (packages.includes('ts-jest')) cells[4] += `, ts-jest ${installed('ts-jest')}`;
  return `| ${cells.join(' | ')} |`;
}

/**
 * Checks that jest can load `barksim/inside`. It must fail with advice if a test loads `barksim` or forgets `await`.
 *
 * @param {UserFolder} folder
 * @param {Tools} tools
 * @param {string} test the path of the test that `init` wrote, which has since been deleted
 */
async function tryImportsInJest(folder, { manager, modules, language }, test) {
  if (language === 'TypeScript') return;
  const load = modules === 'ESM' ? 'import' : 'require';
  const start =
    modules === 'ESM'
      ? "import { assertHolds } from 'barksim/jest';"
      : "const { assertHolds } = require('barksim/jest');";
  folder.write({ [test]: `test('is inert', async () => (await ${load}('barksim/inside')).always(false, 'never'));` });
  await folder.run(`${manager} test ${test}`);
  const mistakes = [
    [`test('loads', async () => { await ${load}('barksim'); });`, /(barksim cannot be loaded)/g],
    [`${start} test('forgets', () => { assertHolds('counter'); });`, /(assertHolds was not awaited)/g],
  ];
  for (const [text, advice] of /** @type {[string, RegExp][]} */ (mistakes)) {
    folder.write({ [test]: text });
    matches(await folder.run(`${manager} test ${test}`, 1), advice);
  }
}

/**
 * @param {string} output
 * @param {RegExp} pattern
 * @returns {string[]} the first group of each match. Throws if there is none.
 */
function matches(output, pattern) {
  const found = [...output.matchAll(pattern)].map(([, group]) => /** @type {string} */ (group));
  if (found.length === 0) throw new Error(`${output}\nNothing in the output matches ${pattern}.`);
  return found;
}

/**
 * Runs steps in a new folder. If they fail, prints why, and sets the exit status.
 *
 * @template Result
 * @param {string} title
 * @param {(folder: UserFolder) => Promise<Result>} steps
 * @returns {Promise<Result | undefined>}
 */
async function attempt(title, steps) {
  const folder = new UserFolder(title, [path.dirname(process.execPath), path.join(downloads, 'node_modules/.bin')]);
  try {
    return await steps(folder);
  } catch (error) {
    console.error(/** @type {Error} */ (error).message);
    process.exitCode = 1;
    return undefined;
  } finally {
    folder.remove();
  }
}

/**
 * @param {Tools} tools
 * @param {string} barksim tarball
 */
async function rowOf(tools, barksim) {
  const { manager, runner, modules, language } = tools;
  const title = [manager, runner, modules, language].join(', ');
  const row = await attempt(title, (folder) => tryTools(folder, tools, barksim));
  return row ?? `FAILED: ${title}`;
}

/** @param {string} rows `all`, or comma-separated row numbers, starting at 1 */
function chooseTools(rows) {
  if (rows === 'all') return COMBINATIONS;
  return rows.split(',').map((row) => {
    const tools = COMBINATIONS[Number(row) - 1];
    if (tools !== undefined) return tools;
    throw new Error(`invalid --tools ${rows}: expected all, or numbers from 1 to ${COMBINATIONS.length}`);
  });
}

try {
  const { tools, tarballs: packed } = parseArgs({
    options: {
      tools: { type: 'string' },
      tarballs: { type: 'string' },
    },
  }).values;
  const chosen = tools === undefined ? undefined : chooseTools(tools);
  const tarballs = packed === undefined ? await packPackages(PUBLISHED, downloads) : tarballsIn(packed, PUBLISHED);
  if (chosen === undefined) {
    await Promise.all([
      attempt('an empty folder', (folder) => tryEmptyFolder(folder, tarballs)),
      rowOf(COMBINATIONS[0], tarballs[0]),
    ]);
  } else {
    const rows = ['| package manager | test runner | modules | language |', '|---|---|---|---|'];
    for (const each of chosen) rows.push(await rowOf(each, tarballs[0]));
    console.log(`\n${rows.join('\n')}`);
  }
} catch (error) {
  console.error(/** @type {Error} */ (error).message);
  process.exitCode = 1;
} finally {
  fs.rmSync(downloads, { recursive: true });
}
