/** The test that `barksim init` writes, for each test runner. */
import path from 'node:path';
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

const TITLE = "'the counter is linearizable'";
/** barksim finds the scenario by its name, and compiles it. The test runner need not know its language. */
const ASSERTION = "assertHolds('counter', { seeds: 200 })";

/** `pattern` finds the runner in the test script. */
const RUNNERS: readonly { name: string; pattern: RegExp; firstTest: (project: UserProject) => FirstTest }[] = [
  { name: 'vitest', pattern: /\bvitest\b/, firstTest: vitestTest },
  { name: 'jest', pattern: /\bjest\b/, firstTest: jestTest },
  { name: 'mocha', pattern: /\bmocha\b/, firstTest: mochaTest },
  { name: 'node:test', pattern: /\s--test\b/, firstTest: (project) => nodeTest(project, 'sim/counter.test.js') },
];

export function firstTestOf(project: UserProject): FirstTest {
  const { packages, testScript } = project;
  const runner =
    RUNNERS.find(({ pattern }) => pattern.test(testScript)) ?? RUNNERS.find(({ name }) => name in packages);
  if (runner !== undefined) return runner.firstTest(project);
  // An unknown runner would fail on a test that is written for another one. It does not look for this name.
  if (testScript !== '') return nodeTest(project, 'sim/check-counter.js');
  // vitest 5 needs Node.js 22.
  return { ...vitestTest(project), runnerToInstall: process.versions.node.startsWith('20.') ? 'vitest@4' : 'vitest' };
}

function vitestTest(project: UserProject): FirstTest {
  const { packages, scenarioFile } = project;
  const file = scenarioFile.replace('.sim.', '.test.');
  const hasBrowserGlobals = 'jsdom' in packages || 'happy-dom' in packages;
  const text = [
    ...(hasBrowserGlobals ? ['// @vitest-environment node'] : []),
    "import { simTest } from 'barksim/vitest';",
    `import counter from './${path.basename(scenarioFile).replace(/ts$/, 'js')}';`,
    '',
    `simTest(${TITLE}, counter, { seeds: 200 });\n`,
  ].join('\n');
  const vitest = commandLine(project, 'execute-local', 'vitest');
  return { file, text, command: `${vitest} run ${file}`, listCommand: `${vitest} list --filesOnly ${file}` };
}

/** jest loads ES modules only with a flag, and TypeScript only with a transformer. CommonJS always works. */
function jestTest(project: UserProject): FirstTest {
  const { packages, isModule, testScript } = project;
  const hasFlag = isModule && testScript.includes('--experimental-vm-modules');
  const hasTransformer = ['ts-jest', '@swc/jest', '@babel/preset-typescript'].some((name) => name in packages);
  const isTypeScript = hasTransformer && '@types/jest' in packages && (hasFlag || !isModule);
  const file = `sim/counter.test.${isTypeScript ? 'ts' : isModule && !hasFlag ? 'cjs' : 'js'}`;
  const text = [
    importLine('assertHolds', 'barksim/jest', hasFlag || isTypeScript),
    '',
    `test(${TITLE}, () => ${ASSERTION});\n`,
  ].join('\n');
  const command = hasFlag
    ? commandLine(project, 'run', 'test', file)
    : commandLine(project, 'execute-local', 'jest', file);
  const listCommand = commandLine(project, 'execute-local', 'jest', '--listTests', file);
  return { file, text, command, listCommand };
}

function mochaTest(project: UserProject): FirstTest {
  const file = 'sim/counter.test.js';
  const text = `${importLine('assertHolds', 'barksim', project.isModule)}\n\nit(${TITLE}, () => ${ASSERTION}).timeout(0);\n`;
  return { file, text, command: commandLine(project, 'execute-local', 'mocha', file) };
}

/** In JavaScript, because Node.js 20 does not run TypeScript. */
function nodeTest({ isModule }: UserProject, file: string): FirstTest {
  const text = [
    importLine('test', 'node:test', isModule),
    importLine('assertHolds', 'barksim', isModule),
    '',
    `test(${TITLE}, () => ${ASSERTION});\n`,
  ].join('\n');
  return { file, text, command: `node --test ${file}` };
}

function importLine(name: string, from: string, isModule: boolean): string {
  return isModule ? `import { ${name} } from '${from}';` : `const { ${name} } = require('${from}');`;
}
