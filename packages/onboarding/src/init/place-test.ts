/** Finds a path for the generated test that the project's test runner will pick up. */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { ProjectCopy } from '@barksim/servers/internal';
import { ScenarioError } from '@barksim/sim-core';
import { globSync } from 'tinyglobby';
import { findFiles, isFile, readYaml, relativePath } from '../repository/packages.ts';
import { commandsOf } from '../repository/scripts.ts';
import { TemporaryNetwork, type ConfinedCommand } from '../temporary-servers/temporary-network.ts';
import type { Consent } from './consent.ts';
import { firstTestOf, type FirstTest, type TestedScenario } from './first-test.ts';
import { commandLine, type UserProject } from './user-project.ts';

/** Globs for existing tests. The second one is less precise, since it also matches test helpers. */
const TEST_FILES = ['**/*{.,-}{test,spec}.{js,cjs,mjs,ts,mts}', '{test,tests,__tests__}/**/*.{js,cjs,mjs,ts,mts}'];
const USUAL_TESTS = ['test/', 'tests/', 'src/'].flatMap((folder) =>
  ['test.js', 'spec.js', 'test.ts', 'spec.ts'].map((end) => `${folder}any.${end}`),
);
const MAX_PLACES = 30;
const PURPOSE = 'list the test files in a temporary copy of your project';

/**
 * Chooses where the test goes. In order, it tries the path from a previous `init`, the scenario's folder, the folders
 * with existing tests, and common defaults. `isMatched` is undefined if the runner didn't list its files.
 */
export async function placeTest(
  project: UserProject,
  scenario: TestedScenario,
  consent: Consent,
): Promise<FirstTest & { readonly isMatched: boolean | undefined }> {
  const { directory } = project;
  const usual = firstTestOf(project, scenario);
  const beside = (file: string): string => {
    const [end] = /(?:\.[\w-]*(?:unit|integration|e2e))?(?:[.-](?:e2e-)?(?:test|spec))?\.\w+$/.exec(file)!;
    return path.posix.join(path.posix.dirname(file), `barksim-${scenario.name}${end}`);
  };
  const tests = TEST_FILES.flatMap((pattern) => findFiles(directory, [pattern, '!{dist,build}/**']));
  const own = [...new Set(tests.map(beside))].slice(0, MAX_PLACES);
  const all = [usual.file, ...own, ...USUAL_TESTS.map(beside)];
  const earlier = all.filter((place) => isFile(path.join(directory, place)));
  const places = [...new Set([...earlier, ...all])];
  const listed = await listTests(project, usual, places, consent);
  if (listed === undefined && usual.listCommand !== undefined)
    return { ...firstTestOf(project, scenario, earlier[0] ?? own[0]), isMatched: undefined };
  const file = listed === undefined ? usual.file : places.find((place) => listed.includes(place));
  if (file === undefined || file === usual.file) return { ...usual, isMatched: file !== undefined };
  const test = firstTestOf(project, scenario, file);
  // For Mocha and node:test, go through the test script, since it passes any options that the file needs.
  return {
    ...test,
    command: test.listCommand === undefined ? commandLine(project, 'run', 'test') : test.command,
    isMatched: true,
  };
}

/** Returns the relative paths that the runner would pick up if all `places` existed, or undefined if unknown. */
async function listTests(
  project: UserProject,
  { listCommand: line }: FirstTest,
  places: readonly string[],
  consent: Consent,
): Promise<string[] | undefined> {
  const { directory } = project;
  const patterns = patternsInScript(project);
  // Listing tests needs approval because the runner executes its config file.
  const canList =
    line === undefined ? patterns.length > 0 : await consent.allows([{ line, directory, scripts: [] }], PURPOSE);
  if (!canList) return undefined;
  const copy = new ProjectCopy([directory]);
  try {
    const cwd = copy.pathOf(directory);
    for (const file of places) copy.add(path.join(cwd, file), '');
    if (line === undefined) return globSync(patterns, { cwd, ignore: ['**/node_modules/**'] });
    const lines = (await outputOf(line, copy, directory))?.split(/\r?\n/);
    return lines?.map((each) => relativePath(cwd, path.resolve(cwd, each.replace(/^\[.*?] /, ''))));
  } finally {
    copy.remove();
  }
}

/** Runs a shell command in the project copy, sandboxed only on Linux. Returns its output, or undefined on failure. */
async function outputOf(line: string, copy: ProjectCopy, folder: string): Promise<string | undefined> {
  // Stop npx from installing a missing runner.
  const env = { npm_config_yes: 'false', npm_config_offline: 'true' };
  if (process.platform !== 'linux')
    return run({ words: [line], cwd: copy.pathOf(folder), env: { ...process.env, ...env } }, true);
  const network = new TemporaryNetwork();
  try {
    return run(network.confine(['/bin/sh', '-c', line], { copy, cwd: folder, env }), false);
  } catch (error) {
    if (error instanceof ScenarioError) return undefined;
    throw error;
  } finally {
    network.close();
  }
}

function run({ words: [program, ...args], cwd, env }: ConfinedCommand, shell: boolean): string | undefined {
  const { status, stdout } = spawnSync(program!, args, { cwd, env, encoding: 'utf8', shell });
  return status === 0 ? stdout : undefined;
}

/** Reads file patterns from the test script or `.mocharc`, because Mocha and node:test can't list their files. */
function patternsInScript(project: UserProject): string[] {
  const runs = (word: string): boolean => word === 'mocha' || word === '--test';
  const words = commandsOf(project, 'test').find((command) => command.words.some(runs))?.words ?? [];
  const given = words.filter(
    (word, at) =>
      /^(?!-).*[*/]|^tests?$/.test(word) &&
      !/^(?:-r|--(?:require|import|loader|config|file))$/.test(words[at - 1] ?? ''),
  );
  if (given.length > 0 || !words.includes('mocha')) return given;
  const [config = ''] = findFiles(project.directory, '.mocharc.{json,yml,yaml}');
  return [
    readYaml<{ spec: string | string[] }>(path.join(project.directory, config)).spec ?? 'test/*.{js,cjs,mjs}',
  ].flat();
}
