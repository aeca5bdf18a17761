/** Tests how a project's language and package manager affect the generated files. */
import fs from 'node:fs';
import path from 'node:path';
import { withinProject } from '@barksim/project';
import { expect, it } from 'vitest';
import { findActionlint, lintWorkflow } from '../../../../testing/actionlint.mjs';
import { skipForMissing, writeProject } from '../../../../testing/test-kit.ts';
import { signed, stateOf } from '../../src/init/project-files.ts';
import { MONGO, POSTGRES } from '../../src/init/server-kinds.ts';
import { examineProject, type UserProject } from '../../src/init/user-project.ts';
import { workflowFile } from '../../src/init/workflow.ts';
import { projectAt } from '../support/commands.ts';
import { at } from '../support/project-folder.ts';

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

it('the workflow installs the servers, and stops at the first failure only on a pull request', async () => {
  const project = await examine({});
  const systemPackages = [MONGO.package!, POSTGRES.package!];
  const [workflow = ''] = Object.values(await workflowFile(project, [], systemPackages, 20));
  expect(workflow.match(/(?<=- run: ).*/g)).toEqual([
    'sudo apt-get update && sudo apt-get install --yes postgresql',
    'conda create --yes --override-channels -c conda-forge -p ~/.barksim/mongodb mongodb',
    'npm ci',
  ]);
  expect(workflow).toMatch(/working-directory: \.\n.*--seeds 20 --bail /s);
  expect(workflow).not.toMatch(/--time.*--bail|--bail.*--time/);
});

it("actionlint accepts the generated workflow, the repository's own, and those in the docs", async (context) => {
  const actionlint = findActionlint() ?? skipForMissing(context, 'actionlint', 'run `npm run install-test-tools`');
  const root = path.resolve(import.meta.dirname, '../../../..');
  const read = (...patterns: string[]): string[] =>
    fs.globSync(patterns, { cwd: root }).map((file) => fs.readFileSync(path.join(root, file), 'utf8'));
  const project = await examine({}, { 'yarn.lock': '' });
  const generated = await workflowFile(project, ['my/raft', 'shop'], [MONGO.package!, POSTGRES.package!], 20);
  const own = read('.github/workflows/*');
  const documented = read('README.md', 'docs/{start,guides,reference}/*.md').flatMap(
    (page) => page.match(/(?<=^```yaml \.github\/workflows\/\S+\n).*?(?=^```)/gms) ?? [],
  );
  for (const workflows of [Object.values(generated), own, documented]) {
    expect(workflows).not.toEqual([]);
    for (const workflow of workflows) expect(lintWorkflow(actionlint, workflow)).toEqual({ status: 0, output: '' });
  }
  expect(lintWorkflow(actionlint, own[0]!.replace('runs-on', 'run-on')).status).toBe(1);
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
