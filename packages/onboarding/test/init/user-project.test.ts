/** Tests how a project's language, package manager and test runner affect the generated files. */
import { withinProject } from '@barksim/project';
import { expect, it } from 'vitest';
import { writeProject } from '../../../../testing/test-kit.ts';
import { Consent } from '../../src/init/consent.ts';
import { firstTestOf } from '../../src/init/first-test.ts';
import { placeTest } from '../../src/init/place-test.ts';
import { signed, stateOf } from '../../src/init/project-files.ts';
import { MONGO, POSTGRES } from '../../src/init/server-kinds.ts';
import { examineProject, type UserProject } from '../../src/init/user-project.ts';
import { workflowFile } from '../../src/init/workflow.ts';
import { projectAt } from '../support/commands.ts';
import { FakeTerminal } from '../support/fake-terminal.ts';
import { at } from '../support/project-folder.ts';

const SCENARIO = { name: 'shop', file: 'sim/shop.sim.mts', claim: 'it sells', seeds: 20 };

function examine(manifest: object, files: Record<string, string> = {}, userAgent?: string): Promise<UserProject> {
  writeProject({ 'package.json': manifest, ...files });
  const project = projectAt({ env: { npm_config_user_agent: userAgent } });
  return withinProject(project, () => examineProject(project));
}

it.each([
  [{}, 'README.md', 'ts'],
  [{}, 'src/main.js', 'mjs'],
  [{ type: 'module' }, 'main.js', 'js'],
  [{}, 'tsconfig.json', 'mts'],
  [{ type: 'module', devDependencies: { typescript: '5' } }, 'main.js', 'ts'],
])('a project with %j and %s gets a .%s scenario', async (manifest, file, extension) => {
  expect(await examine(manifest, { [file]: '' })).toMatchObject({ extension });
});

it.each([
  ['package-lock.json', 'pnpm/9.1.0', 'npm ci'],
  ['pnpm-lock.yaml', 'npm/10.1.0', 'npm install --global pnpm@latest && pnpm i --frozen-lockfile'],
  ['pnpm-lock.yaml', 'pnpm/9.1.0', 'npm install --global pnpm@9 && pnpm i --frozen-lockfile'],
  [
    'yarn.lock',
    undefined,
    'npm install --global --force corepack && corepack enable && yarn install --frozen-lockfile',
  ],
])('the workflow for %s, written under %s, runs `%s`', async (lockFile, userAgent, line) => {
  const project = await examine({}, { [lockFile]: '' }, userAgent);
  const [workflow = ''] = Object.values(await workflowFile(project, [], [], 200));
  expect(workflow.match(/(?<=- run: ).*/g)).toEqual([line]);
});

it("the workflow installs the servers, and gives a pull request the test's seeds", async () => {
  const project = await examine({});
  const systemPackages = [MONGO.package!, POSTGRES.package!];
  const [workflow = ''] = Object.values(await workflowFile(project, [], systemPackages, 20));
  expect(workflow.match(/(?<=- run: ).*/g)).toEqual([
    'sudo apt-get update && sudo apt-get install --yes postgresql',
    'conda create --yes --override-channels -c conda-forge -p ~/.barksim/mongodb mongodb',
    'npm ci',
  ]);
  expect(workflow).toMatch(/working-directory: \.\n.*--seeds 20 /s);
});

it.each([
  ['mocha', { '.mocharc.yml': 'spec: tests/*.spec.js' }, 'tests/barksim-shop.spec.js', 'npm run test'],
  ['mocha --require test/setup.js', {}, 'test/barksim-shop.test.js', 'npm run test'],
  ['mocha e2e/*.ts', { 'e2e/app.e2e-spec.ts': '' }, 'e2e/barksim-shop.e2e-spec.ts', 'npm run test'],
  ['node --test **/*.js', {}, 'sim/shop.test.js', 'node --test sim/shop.test.js'],
  [
    'jest -c unit.json',
    { 'lib/a.spec.js': '' },
    'lib/barksim-shop.spec.js',
    'npx jest --config unit.json lib/barksim-shop.spec.js',
  ],
])('the test for `%s` with %j is %s', async (test, files, file, command) => {
  const project = await examine({ scripts: { test } }, files);
  expect(await placeTest(project, SCENARIO, new Consent(new FakeTerminal(), false))).toMatchObject({ file, command });
});

it.each([
  ['sim/shop.test.ts', './shop.sim.mjs'],
  ['src/shop.test.ts', '../sim/shop.sim.mjs'],
])('the vitest test %s imports %s', async (file, source) => {
  const { text } = firstTestOf(await examine({ devDependencies: { vitest: '4' } }), SCENARIO, file);
  expect(text).toBe(
    `import { simTest } from 'barksim/vitest';\nimport shop from '${source}';\n\n` +
      "simTest('it sells', shop, { seeds: 20 });\n",
  );
});

it.each([
  ['unedited', signed('a\n')],
  ['unedited', signed('a\n').replaceAll('\n', '\r\n')],
  ['edited', `${signed('a\n')}b`],
  ['foreign', 'a\n'],
])('a file is %s with the text %j', (state, text) => {
  writeProject({ file: text });
  expect(stateOf(at('file'))).toBe(state);
});
