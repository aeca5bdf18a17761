/** Finds a file name for the first test that the test runner of the project matches. */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { globSync } from 'tinyglobby';
import { findFiles, readYaml, relativePath } from '../repository/packages.ts';
import { commandsOf } from '../repository/scripts.ts';
import { firstTestOf, type FirstTest, type TestedScenario } from './first-test.ts';
import { withTemporaryFiles } from './project-files.ts';
import { commandLine, type UserProject } from './user-project.ts';

/** The second pattern also matches files that only support tests. */
const TEST_FILES = ['**/*{.,-}{test,spec}.{js,cjs,mjs,ts,mts}', '{test,tests,__tests__}/**/*.{js,cjs,mjs,ts,mts}'];
const USUAL_TESTS = ['test/', 'tests/', 'src/'].flatMap((folder) =>
  ['test.js', 'spec.js', 'test.ts', 'spec.ts'].map((end) => `${folder}any.${end}`),
);
const MAX_PLACES = 30;

/**
 * Tries the folder of the scenario, then the places of the project's own tests, and then the usual ones. `isMatched` is
 * undefined if the runner fails to list its files.
 */
export async function placeTest(
  project: UserProject,
  scenario: TestedScenario,
): Promise<FirstTest & { readonly isMatched: boolean | undefined }> {
  const { directory } = project;
  const usual = firstTestOf(project, scenario);
  const beside = (file: string): string => {
    const [end] = /(?:\.[\w-]*(?:unit|integration|e2e))?(?:[.-](?:e2e-)?(?:test|spec))?\.\w+$/.exec(file)!;
    return path.posix.join(path.posix.dirname(file), `barksim-${scenario.name}${end}`);
  };
  const tests = TEST_FILES.flatMap((pattern) => findFiles(directory, [pattern, '!{dist,build}/**']));
  const own = [...new Set(tests.map(beside))].slice(0, MAX_PLACES);
  const places = [usual.file, ...own, ...USUAL_TESTS.map(beside)];
  const empty = Object.fromEntries(places.map((file) => [path.join(directory, file), '']));
  const listed = await withTemporaryFiles(empty, () => listTests(project, usual));
  if (listed === undefined && usual.listCommand !== undefined)
    return { ...firstTestOf(project, scenario, own[0]), isMatched: undefined };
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

/** Returns the relative paths of the files that the runner matches, or undefined if they are unknown. */
function listTests(project: UserProject, { listCommand }: FirstTest): string[] | undefined {
  const cwd = project.directory;
  if (listCommand === undefined) {
    const patterns = patternsInScript(project);
    return patterns.length === 0 ? undefined : globSync(patterns, { cwd, ignore: ['**/node_modules/**'] });
  }
  // npx would install a runner that is missing.
  const env = { ...process.env, npm_config_yes: 'false', npm_config_offline: 'true' };
  const { status, stdout } = spawnSync(listCommand, { cwd, env, encoding: 'utf8', shell: true });
  const files = stdout.split(/\r?\n/).map((line) => path.resolve(cwd, line.replace(/^\[.*?] /, '')));
  return status === 0 ? files.map((file) => relativePath(cwd, file)) : undefined;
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
