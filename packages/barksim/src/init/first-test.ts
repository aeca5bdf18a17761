/** The test that `barksim init` writes, for each test runner. */
import path from 'node:path';
import type { FirstScenario } from './first-scenario.ts';
import { commandLine, type UserProject } from './user-project.ts';

export interface FirstTest {
  /** Relative to the directory of the project. */
  readonly file: string;
  readonly text: string;
  /** Runs the test. */
  readonly command: string;
  /** The package to install, if the project has no test runner. */
  readonly runnerToInstall?: string;
  /** Prints the name of the file, if the configuration of the runner matches it. */
  readonly listCommand?: string;
}

type TestedScenario = Pick<FirstScenario, 'name' | 'file' | 'claim' | 'seeds'>;
type WriteTest = (project: UserProject, scenario: TestedScenario) => FirstTest;

/** `pattern` finds the runner in the test script. */
const RUNNERS: readonly { name: string; pattern: RegExp; firstTest: WriteTest }[] = [
  { name: 'vitest', pattern: /\bvitest\b/, firstTest: vitestTest },
  { name: 'jest', pattern: /\bjest\b/, firstTest: jestTest },
  { name: 'mocha', pattern: /\bmocha\b/, firstTest: mochaTest },
  { name: 'node:test', pattern: /\s--test\b/, firstTest: nodeTest },
];

export function firstTestOf(project: UserProject, scenario: TestedScenario): FirstTest {
  const { packages, testScript } = project;
  const runner =
    RUNNERS.find(({ pattern }) => pattern.test(testScript)) ?? RUNNERS.find(({ name }) => name in packages);
  if (runner !== undefined) return runner.firstTest(project, scenario);
  // An unknown runner would fail on a test that is written for another one. It does not look for this name.
  if (testScript !== '') return nodeTest(project, scenario, `sim/check-${scenario.name}.js`);
  // vitest 5 needs Node.js 22.
  return {
    ...vitestTest(project, scenario),
    runnerToInstall: process.versions.node.startsWith('20.') ? 'vitest@4' : 'vitest',
  };
}

function vitestTest(project: UserProject, { name, file: scenarioFile, claim, seeds }: TestedScenario): FirstTest {
  const { packages } = project;
  const file = scenarioFile.replace('.sim.', '.test.');
  const hasBrowserGlobals = 'jsdom' in packages || 'happy-dom' in packages;
  const text = [
    ...(hasBrowserGlobals ? ['// @vitest-environment node'] : []),
    "import { simTest } from 'barksim/vitest';",
    `import ${name} from './${path.basename(scenarioFile).replace(/ts$/, 'js')}';`,
    '',
    `simTest('${claim}', ${name}, { seeds: ${seeds} });\n`,
  ].join('\n');
  const vitest = commandLine(project, 'execute-local', 'vitest');
  return { file, text, command: `${vitest} run ${file}`, listCommand: `${vitest} list --filesOnly ${file}` };
}

/** jest loads ES modules only with a flag, and TypeScript only with a transformer. CommonJS always works. */
function jestTest(project: UserProject, scenario: TestedScenario): FirstTest {
  const { packages, isModule, testScript } = project;
  const hasFlag = isModule && testScript.includes('--experimental-vm-modules');
  const hasTransformer = ['ts-jest', '@swc/jest', '@babel/preset-typescript'].some((name) => name in packages);
  const isTypeScript = hasTransformer && '@types/jest' in packages && (hasFlag || !isModule);
  const file = `sim/${scenario.name}.test.${isTypeScript ? 'ts' : isModule && !hasFlag ? 'cjs' : 'js'}`;
  const text = [
    importLine('assertHolds', 'barksim/jest', hasFlag || isTypeScript),
    '',
    `test(${argumentsOfTest(scenario)});\n`,
  ].join('\n');
  const command = hasFlag
    ? commandLine(project, 'run', 'test', file)
    : commandLine(project, 'execute-local', 'jest', file);
  const listCommand = commandLine(project, 'execute-local', 'jest', '--listTests', file);
  return { file, text, command, listCommand };
}

function mochaTest(project: UserProject, scenario: TestedScenario): FirstTest {
  const file = `sim/${scenario.name}.test.js`;
  const text = `${importLine('assertHolds', 'barksim', project.isModule)}\n\nit(${argumentsOfTest(scenario)}).timeout(0);\n`;
  return { file, text, command: commandLine(project, 'execute-local', 'mocha', file) };
}

/** In JavaScript, because Node.js 20 does not run TypeScript. */
function nodeTest(
  { isModule }: UserProject,
  scenario: TestedScenario,
  file = `sim/${scenario.name}.test.js`,
): FirstTest {
  const text = [
    importLine('test', 'node:test', isModule),
    importLine('assertHolds', 'barksim', isModule),
    '',
    `test(${argumentsOfTest(scenario)});\n`,
  ].join('\n');
  return { file, text, command: `node --test ${file}` };
}

/** barksim finds the scenario by its name, and compiles it. The test runner need not know its language. */
function argumentsOfTest({ name, claim, seeds }: TestedScenario): string {
  return `'${claim}', () => assertHolds('${name}', { seeds: ${seeds} })`;
}

function importLine(name: string, from: string, isModule: boolean): string {
  return isModule ? `import { ${name} } from '${from}';` : `const { ${name} } = require('${from}');`;
}
