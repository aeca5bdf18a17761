/** Finds a file name for the first test that the test runner of the project matches. */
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

/** The second pattern also matches files that only support tests. */
const TEST_FILES = ['**/*{.,-}{test,spec}.{js,cjs,mjs,ts,mts}', '{test,tests,__tests__}/**/*.{js,cjs,mjs,ts,mts}'];
const USUAL_TESTS = ['test/', 'tests/', 'src/'].flatMap((folder) =>
  ['test.js', 'spec.js', 'test.ts', 'spec.ts'].map((end) => `${folder}any.${end}`),
);
const MAX_PLACES = 30;
const PURPOSE = 'find a place for the test, in a temporary copy of your project';

/**
 * Tries the file of an earlier `init`, the folder of the scenario, the places of the project's own tests, and then the
 * usual ones. `isMatched` is undefined if the runner has not listed its files.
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
  // The script has the options that such a file needs.
  return {
    ...test,
    command: test.listCommand === undefined ? commandLine(project, 'run', 'test') : test.command,
    isMatched: true,
  };
}

/** Returns the relative paths that the runner matches if all `places` exist, or undefined if they are unknown. */
async function listTests(
  project: UserProject,
  { listCommand: line }: FirstTest,
  places: readonly string[],
  consent: Consent,
): Promise<string[] | undefined> {
  const { directory } = project;
  const patterns = patternsInScript(project);
  // A runner executes its configuration.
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

/** Runs a line of shell in the copy of a folder. Returns undefined if it fails. Only Linux can confine it. */
async function outputOf(line: string, copy: ProjectCopy, folder: string): Promise<string | undefined> {
  // npx would install a runner that is missing.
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

/** mocha and node:test cannot list their files. */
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
