/** Generates the test file for the counter example, to suit the project's test runner. */
import path from 'node:path';
import { commandLine, type UserProject } from './user-project.ts';

export interface FirstTest {
  /** The test file's path, relative to the project. */
  readonly file: string;
  readonly text: string;
  readonly command: string;
}

type WriteTest = (project: UserProject, scenarioFile: string) => FirstTest;

const CLAIM = 'the counter is linearizable';
const OPTIONS = '{ seeds: 200 }';
/** The test refers to the scenario by name, so barksim compiles it and the runner doesn't need TypeScript support. */
const ARGUMENTS = `'${CLAIM}', () => assertHolds('counter', ${OPTIONS})`;

/** The supported test runners. `pattern` detects a runner in the project's test script. */
const RUNNERS: readonly { name: string; pattern: RegExp; firstTest: WriteTest }[] = [
  { name: 'vitest', pattern: /\bvitest\b/, firstTest: vitestTest },
  { name: 'jest', pattern: /\bjest\b/, firstTest: jestTest },
  { name: 'mocha', pattern: /\bmocha\b/, firstTest: mochaTest },
  { name: 'node:test', pattern: /\s--test\b/, firstTest: (project) => nodeTest(project) },
];

/** Generates a test in `sim`, next to the scenario. `scenarioFile` is relative to the project. */
export function firstTestOf(project: UserProject, scenarioFile: string): FirstTest {
  const { packages, testScript } = project;
  const runner =
    RUNNERS.find(({ pattern }) => pattern.test(testScript)) ?? RUNNERS.find(({ name }) => name in packages);
  if (runner !== undefined) return runner.firstTest(project, scenarioFile);
  // An unknown runner would fail on a node:test file, so use a name that it won't pick up.
  return testScript === '' ? nodeTest(project) : nodeTest(project, 'sim/check-counter.js');
}

function vitestTest(project: UserProject, scenarioFile: string): FirstTest {
  const { packages } = project;
  const file = scenarioFile.replace('.sim.', '.test.');
  const hasBrowserGlobals = 'jsdom' in packages || 'happy-dom' in packages;
  const text = [
    ...(hasBrowserGlobals ? ['// @vitest-environment node'] : []),
    "import { simTest } from 'barksim/vitest';",
    `import counter from './${path.posix.basename(scenarioFile).replace(/ts$/, 'js')}';`,
    '',
    `simTest('${CLAIM}', counter, ${OPTIONS});\n`,
  ].join('\n');
  return { file, text, command: commandLine(project, 'execute-local', 'vitest', ...configOf(project), 'run', file) };
}

/** Generates a Jest test. It's plain CommonJS unless the project has set Jest up for ES modules or TypeScript. */
function jestTest(project: UserProject): FirstTest {
  const { packages, isModule, testScript } = project;
  const hasFlag = isModule && testScript.includes('--experimental-vm-modules');
  const hasTransformer = ['ts-jest', '@swc/jest', '@babel/preset-typescript'].some((name) => name in packages);
  const isTypeScript = hasTransformer && '@types/jest' in packages && (hasFlag || !isModule);
  const jsExtension = isModule && !hasFlag ? 'cjs' : 'js';
  const file = `sim/counter.test.${isTypeScript ? 'ts' : jsExtension}`;
  const text = `${importLine('assertHolds', 'barksim/jest', hasFlag || isTypeScript)}\n\ntest(${ARGUMENTS});\n`;
  const command = hasFlag
    ? commandLine(project, 'run', 'test', file)
    : commandLine(project, 'execute-local', 'jest', ...configOf(project), file);
  return { file, text, command };
}

function mochaTest(project: UserProject): FirstTest {
  const file = 'sim/counter.test.js';
  const text = `${importLine('assertHolds', 'barksim', project.isModule)}\n\nit(${ARGUMENTS}).timeout(0);\n`;
  return { file, text, command: commandLine(project, 'execute-local', 'mocha', file) };
}

/** Generates a node:test file in JavaScript, which runs whatever the project's TypeScript settings are. */
function nodeTest({ isModule }: UserProject, file = 'sim/counter.test.js'): FirstTest {
  const text = [
    importLine('test', 'node:test', isModule),
    importLine('assertHolds', 'barksim', isModule),
    '',
    `test(${ARGUMENTS});\n`,
  ].join('\n');
  return { file, text, command: `node --test ${file}` };
}

/** Returns the `--config` arguments from the test script, if there are any. */
function configOf({ testScript }: UserProject): string[] {
  return /\s(?:--config|-c)[ =](\S+\.(?:json|[cm]?[jt]s))\b/.exec(testScript)?.with(0, '--config') ?? [];
}

function importLine(name: string, from: string, isModule: boolean): string {
  return isModule ? `import { ${name} } from '${from}';` : `const { ${name} } = require('${from}');`;
}
