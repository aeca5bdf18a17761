/** Generates the test file that `barksim init` writes for the project's test runner. */
import path from 'node:path';
import { commandLine, type UserProject } from './user-project.ts';

export interface FirstTest {
  /** The test file's path, relative to the project. */
  readonly file: string;
  readonly text: string;
  readonly command: string;
  /** The command that lists the test files the runner would pick up. */
  readonly listCommand?: string;
}

export interface TestedScenario {
  readonly name: string;
  /** The scenario file's path, relative to the project. */
  readonly file: string;
  /** The title of the generated test. */
  readonly claim: string;
  readonly seeds: number;
}

type WriteTest = (project: UserProject, scenario: TestedScenario, file?: string) => FirstTest;

/** The supported test runners. `pattern` detects a runner in the project's test script. */
const RUNNERS: readonly { name: string; pattern: RegExp; firstTest: WriteTest }[] = [
  { name: 'vitest', pattern: /\bvitest\b/, firstTest: vitestTest },
  { name: 'jest', pattern: /\bjest\b/, firstTest: jestTest },
  { name: 'mocha', pattern: /\bmocha\b/, firstTest: mochaTest },
  { name: 'node:test', pattern: /\s--test\b/, firstTest: nodeTest },
];

/** Generates a test for the project's runner. By default, the file goes next to the scenario. */
export function firstTestOf(project: UserProject, scenario: TestedScenario, file?: string): FirstTest {
  const { packages, testScript } = project;
  const runner =
    RUNNERS.find(({ pattern }) => pattern.test(testScript)) ?? RUNNERS.find(({ name }) => name in packages);
  if (runner !== undefined) return runner.firstTest(project, scenario, file);
  // An unknown runner would fail on a node:test file, so use a name that it won't pick up.
  if (testScript !== '') return nodeTest(project, scenario, `sim/check-${scenario.name}.js`);
  return nodeTest(project, scenario);
}

function vitestTest(
  project: UserProject,
  scenario: TestedScenario,
  file = scenario.file.replace('.sim.', '.test.'),
): FirstTest {
  const { packages } = project;
  const { name, claim, seeds } = scenario;
  const relative = path.posix.relative(path.posix.dirname(file), scenario.file).replace(/ts$/, 'js');
  const hasBrowserGlobals = 'jsdom' in packages || 'happy-dom' in packages;
  const text = [
    ...(hasBrowserGlobals ? ['// @vitest-environment node'] : []),
    "import { simTest } from 'barksim/vitest';",
    `import ${name} from '${relative.startsWith('.') ? '' : './'}${relative}';`,
    '',
    `simTest('${claim}', ${name}, { seeds: ${seeds} });\n`,
  ].join('\n');
  const vitest = commandLine(project, 'execute-local', 'vitest', ...configOf(project));
  return { file, text, command: `${vitest} run ${file}`, listCommand: `${vitest} list --filesOnly` };
}

/** Generates a Jest test. It's plain CommonJS unless the project has set Jest up for ES modules or TypeScript. */
function jestTest(project: UserProject, scenario: TestedScenario, given?: string): FirstTest {
  const { packages, isModule, testScript } = project;
  const hasFlag = isModule && testScript.includes('--experimental-vm-modules');
  const hasTransformer = ['ts-jest', '@swc/jest', '@babel/preset-typescript'].some((name) => name in packages);
  const isTypeScript = hasTransformer && '@types/jest' in packages && (hasFlag || !isModule);
  const jsExtension = isModule && !hasFlag ? 'cjs' : 'js';
  const file = given ?? `sim/${scenario.name}.test.${isTypeScript ? 'ts' : jsExtension}`;
  const text = [
    importLine('assertHolds', 'barksim/jest', hasFlag || usesImport(file, isModule)),
    '',
    `test(${argumentsOfTest(scenario)});\n`,
  ].join('\n');
  const command = hasFlag
    ? commandLine(project, 'run', 'test', file)
    : commandLine(project, 'execute-local', 'jest', ...configOf(project), file);
  const listCommand = commandLine(project, 'execute-local', 'jest', ...configOf(project), '--listTests');
  return { file, text, command, listCommand };
}

function mochaTest(project: UserProject, scenario: TestedScenario, file = `sim/${scenario.name}.test.js`): FirstTest {
  const imports = importLine('assertHolds', 'barksim', usesImport(file, project.isModule));
  const text = `${imports}\n\nit(${argumentsOfTest(scenario)}).timeout(0);\n`;
  return { file, text, command: commandLine(project, 'execute-local', 'mocha', file) };
}

/** Generates a node:test file in JavaScript, because Node.js 20 can't run TypeScript. */
function nodeTest(
  { isModule }: UserProject,
  scenario: TestedScenario,
  file = `sim/${scenario.name}.test.js`,
): FirstTest {
  const text = [
    importLine('test', 'node:test', usesImport(file, isModule)),
    importLine('assertHolds', 'barksim', usesImport(file, isModule)),
    '',
    `test(${argumentsOfTest(scenario)});\n`,
  ].join('\n');
  return { file, text, command: `node --test ${file}` };
}

/** The test refers to the scenario by name, so barksim compiles it and the runner doesn't need TypeScript support. */
function argumentsOfTest({ name, claim, seeds }: TestedScenario): string {
  return `'${claim}', () => assertHolds('${name}', { seeds: ${seeds} })`;
}

/** Returns the `--config` arguments from the test script, if there are any. */
function configOf({ testScript }: UserProject): string[] {
  return /\s(?:--config|-c)[ =](\S+\.(?:json|[cm]?[jt]s))\b/.exec(testScript)?.with(0, '--config') ?? [];
}

function usesImport(file: string, isModule: boolean): boolean {
  return /(?:ts|mjs)$/.test(file) || (isModule && file.endsWith('.js'));
}

function importLine(name: string, from: string, isModule: boolean): string {
  return isModule ? `import { ${name} } from '${from}';` : `const { ${name} } = require('${from}');`;
}
