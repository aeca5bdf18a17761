/** The test that `barksim init` writes, for each test runner. */
import path from 'node:path';
import { commandLine, type UserProject } from './user-project.ts';

export interface FirstTest {
  /** Relative to the directory of the project. */
  readonly file: string;
  readonly text: string;
  /** Runs the test. */
  readonly command: string;
  /** Prints the files that the configuration of the runner matches. */
  readonly listCommand?: string;
}

export interface TestedScenario {
  readonly name: string;
  /** Relative to the directory of the project. */
  readonly file: string;
  /** The name of its test, and the number of seeds there. */
  readonly claim: string;
  readonly seeds: number;
}

type WriteTest = (project: UserProject, scenario: TestedScenario, file?: string) => FirstTest;

/** `pattern` finds the runner in the test script. */
const RUNNERS: readonly { name: string; pattern: RegExp; firstTest: WriteTest }[] = [
  { name: 'vitest', pattern: /\bvitest\b/, firstTest: vitestTest },
  { name: 'jest', pattern: /\bjest\b/, firstTest: jestTest },
  { name: 'mocha', pattern: /\bmocha\b/, firstTest: mochaTest },
  { name: 'node:test', pattern: /\s--test\b/, firstTest: nodeTest },
];

/** Without `file`, the test is beside the scenario. */
export function firstTestOf(project: UserProject, scenario: TestedScenario, file?: string): FirstTest {
  const { packages, testScript } = project;
  const runner =
    RUNNERS.find(({ pattern }) => pattern.test(testScript)) ?? RUNNERS.find(({ name }) => name in packages);
  if (runner !== undefined) return runner.firstTest(project, scenario, file);
  // An unknown runner would fail on a test that is written for another one. It does not look for this name.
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

/** jest loads ES modules only with a flag, and TypeScript only with a transformer. CommonJS always works. */
function jestTest(project: UserProject, scenario: TestedScenario, given?: string): FirstTest {
  const { packages, isModule, testScript } = project;
  const hasFlag = isModule && testScript.includes('--experimental-vm-modules');
  const hasTransformer = ['ts-jest', '@swc/jest', '@babel/preset-typescript'].some((name) => name in packages);
  const isTypeScript = hasTransformer && '@types/jest' in packages && (hasFlag || !isModule);
  const file = given ?? `sim/${scenario.name}.test.${isTypeScript ? 'ts' : isModule && !hasFlag ? 'cjs' : 'js'}`;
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
  const text = `${importLine('assertHolds', 'barksim', usesImport(file, project.isModule))}\n\nit(${argumentsOfTest(scenario)}).timeout(0);\n`;
  return { file, text, command: commandLine(project, 'execute-local', 'mocha', file) };
}

/** In JavaScript, because Node.js 20 does not run TypeScript. */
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

/** barksim finds the scenario by its name, and compiles it. The test runner need not know its language. */
function argumentsOfTest({ name, claim, seeds }: TestedScenario): string {
  return `'${claim}', () => assertHolds('${name}', { seeds: ${seeds} })`;
}

/** Returns the option with which the test script names its configuration. */
function configOf({ testScript }: UserProject): string[] {
  return /\s(?:--config|-c)[ =](\S+\.(?:json|[cm]?[jt]s))\b/.exec(testScript)?.with(0, '--config') ?? [];
}

function usesImport(file: string, isModule: boolean): boolean {
  return /(?:ts|mjs)$/.test(file) || (isModule && file.endsWith('.js'));
}

function importLine(name: string, from: string, isModule: boolean): string {
  return isModule ? `import { ${name} } from '${from}';` : `const { ${name} } = require('${from}');`;
}
