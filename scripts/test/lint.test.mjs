import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';

const OXLINT = path.join(WORKSPACE_ROOT, 'node_modules', 'oxlint', 'bin', 'oxlint');
const CHECK_STRUCTURE = path.join(WORKSPACE_ROOT, 'scripts', 'check-structure.mjs');

/** @type {string} */
let root;

beforeAll(() => {
  root = fs.mkdtempSync(path.join(os.tmpdir(), 'lint '));
  fs.copyFileSync(path.join(WORKSPACE_ROOT, '.oxlintrc.json'), path.join(root, '.oxlintrc.json'));
  fs.symlinkSync(path.join(WORKSPACE_ROOT, 'node_modules'), path.join(root, 'node_modules'), 'junction');
  fs.writeFileSync(
    path.join(root, 'tsconfig.json'),
    JSON.stringify({
      compilerOptions: { target: 'ES2022', module: 'NodeNext', strict: true, types: [] },
      include: ['packages'],
    }),
  );
});

afterAll(() => fs.rmSync(root, { recursive: true }));

/** Code that is not allowed in a simulation. */
const FORBIDDEN = {
  'the date': 'export const x = Date.now();',
  'a new date': 'export const x = new Date();',
  'the performance clock': 'export const x = performance.now();',
  'real randomness': 'export const x = Math.random();',
  'cryptographic randomness': 'export const x = crypto.randomUUID();',
  timers: 'setTimeout(() => {}, 1);',
  immediates: 'setImmediate(() => {});',
  microtasks: 'queueMicrotask(() => {});',
  promises: 'export const x = Promise.resolve(1);',
  'the process': 'export const x = process.env.HOME;',
  'the file system': "import fs from 'node:fs';\nexport const x = fs;",
  'inexact functions': 'export const x = Math.log(2);',
  powers: 'export const x = Math.pow(2, 0.5);',
  'locale-dependent order': "export const x = 'a'.localeCompare('b');",
  'forbidden globals through globalThis': 'export const x = globalThis.Date.now();',
};
const SIMULATED_PACKAGES = ['sim-core', 'barkfs-nodes', 'scenarios', 'checkers'];
/** A folder, a module that it must not import, and one that it may import. */
const IMPORTS = [
  ['sim-core/src', '@barksim/checkers', './values/time.ts'],
  ['fuzzer/src', '@barksim/barkfs-nodes/raft', '@barksim/sim-core/internal'],
  ['servers/src', '@barksim/onboarding', '@barksim/services'],
  ['onboarding/src', 'barksim', '@barksim/servers'],
  ['authoring/src', '@barksim/services', '@barksim/checkers'],
  ['view/src', '@barksim/fuzzer', '@barksim/debugger'],
  ['scenarios/src', '@barksim/sim-core', '@barksim/authoring/protocols'],
  ['course/src', '@barksim/authoring/internal', '@barksim/authoring'],
  ['barkfs/src', '@barksim/host', 'barksim/host'],
  ['barksim/src', '../../sim-core/src/values/time.ts', '@barksim/sim-core'],
  ['barksim/test', '../../sim-core/src/values/time.ts', '../../src/index.ts'],
];
/** Compressed code, and the rule that forbids it. */
const COMPRESSED = [
  { what: 'a long comment', rule: 'max-len', code: `// ${'word '.repeat(25)}\nexport const x = 1;` },
  { what: 'a long string', rule: 'max-len', code: `export const x = '${'word '.repeat(25)}';` },
  { what: 'two declarations in one statement', rule: 'one-var', code: 'export const x = 1, y = 2;' },
  { what: 'two declarations through an array', rule: 'no-restricted-syntax', code: 'export const [x, y] = [1, 2];' },
  { what: 'nested ternaries', rule: 'no-nested-ternary', code: 'export const x = (a, b) => (a ? 1 : b ? 2 : 3);' },
];
const FINE = 'packages/sim-core/src/fine.ts';
const FLOATING = 'packages/barksim/src/floating.ts';
const CYCLE = 'packages/wire/src/a.ts';
const CLOCK = 'packages/barksim/src/clock.ts';

/** @type {Map<string, string[]>} the violated rules by file */
const violations = new Map();

/**
 * @param {string} folder
 * @param {string} what
 */
function pathOf(folder, what) {
  return `packages/${folder}/src/${what.replaceAll(' ', '-')}.ts`;
}

beforeAll(() => {
  for (const [what, code] of Object.entries(FORBIDDEN)) {
    for (const folder of SIMULATED_PACKAGES) write(pathOf(folder, what), code);
  }
  for (const [folder, forbidden, allowed] of IMPORTS) {
    write(`packages/${folder}/forbidden.ts`, `export * from '${forbidden}';`);
    write(`packages/${folder}/allowed.ts`, `export * from '${allowed}';`);
  }
  for (const { what, code } of COMPRESSED) write(pathOf('barksim', what), code);
  write(FINE, 'export const x = Math.floor(7 / 2) + Math.imul(3, 5) + Math.sqrt(4);');
  write(FLOATING, 'async function work(): Promise<void> {}\nexport function start(): void {\n  work();\n}\n');
  write(CYCLE, "import { b } from './b.ts';\nexport const a = () => b;\n");
  write('packages/wire/src/b.ts', "import { a } from './a.ts';\nexport const b = () => a;\n");
  write(CLOCK, 'export const started = Date.now();');
  const { stdout } = spawnSync(process.execPath, [OXLINT, '--type-aware', '--format=json', 'packages'], {
    cwd: root,
    encoding: 'utf8',
  });
  for (const { filename, code } of JSON.parse(stdout).diagnostics) {
    const file = filename.replaceAll(path.sep, '/');
    violations.set(file, [...(violations.get(file) ?? []), code]);
  }
});

/**
 * @param {string} file
 * @param {string} code
 */
function write(file, code) {
  const target = path.join(root, file);
  fs.mkdirSync(path.dirname(target), { recursive: true });
  fs.writeFileSync(target, code);
}

describe('in code that runs in a simulation, the linter', () => {
  it.each(Object.keys(FORBIDDEN))('forbids %s', (what) => {
    for (const folder of SIMULATED_PACKAGES) {
      expect(violations.get(pathOf(folder, what))).toContainEqual(expect.stringMatching(/^eslint\(no-restricted-/));
    }
  });

  it('allows exact functions', () => {
    expect(violations.get(FINE)).toBeUndefined();
  });
});

it.each(IMPORTS)('in %s, the linter forbids importing %s, and allows %s', (folder) => {
  expect(violations.get(`packages/${folder}/forbidden.ts`)).toEqual(['eslint(no-restricted-imports)']);
  expect(violations.get(`packages/${folder}/allowed.ts`)).toBeUndefined();
});

it.each(COMPRESSED)('the linter forbids $what', ({ what, rule }) => {
  expect(violations.get(pathOf('barksim', what))).toEqual([expect.stringContaining(rule)]);
});

it('the linter forbids promises that are not awaited', () => {
  expect(violations.get(FLOATING)).toEqual(['typescript(no-floating-promises)']);
});

it('the linter allows real time in the command line', () => {
  expect(violations.get(CLOCK)).toBeUndefined();
});

it('the linter forbids a runtime import cycle between files', () => {
  expect(violations.get(CYCLE)).toEqual(['import(no-cycle)']);
});

/** @param {string} folder of a package */
function checkStructure(folder) {
  return spawnSync(process.execPath, [CHECK_STRUCTURE, folder], { cwd: root, encoding: 'utf8' });
}

describe('the simulator boundary check', () => {
  const FOREIGN = ['/^trial-/.test(seed);', 'plan.trialSeed;', 'runTrial();', "'answer-503';", '// See `finalCheck`.'];

  it.each([
    ['fuzzer', FOREIGN.length],
    ['services', 0],
  ])('finds service concepts in %s %d times', (name, count) => {
    write(`border/${name}/src/a.ts`, [...FOREIGN, '// An industrial workload of 500 clients.'].join('\n'));
    const { status, stderr } = checkStructure(`border/${name}`);
    expect(stderr.match(/a\.ts:\d has ".+", which belongs to services/g) ?? []).toHaveLength(count);
    expect(status).toBe(Number(count > 0));
  });
});

it('the linter refuses a folder with more than 25 files', () => {
  for (let i = 0; i < 26; i += 1) write(`crowded/test/inner/${i}.ts`, '');
  expect(checkStructure('crowded').stderr).toContain('inner has 26 files');
});

describe('the check for cycles', () => {
  /**
   * Checks a package in which `upper/` imports `lower/`.
   *
   * @param {string} name of the package
   * @param {string} code of a file in `lower/`
   */
  function check(name, code) {
    write(`cycles/${name}/src/upper/a.ts`, "import { b } from '../lower/b.ts';\n");
    write(`cycles/${name}/src/lower/b.ts`, `${code}\n`);
    write(`cycles/${name}/src/lower/c.ts`, "import { b } from './b.ts';\n");
    write(`cycles/${name}/src/index.ts`, "export * from './upper/a.ts';\n");
    return checkStructure(`cycles/${name}`);
  }

  it.each([
    ['an import', "import { a } from '../upper/a.ts';"],
    ['a type import', "import type { A } from '../upper/a.ts';"],
    ['a multiline import', "import {\n  a,\n  type A,\n} from '../upper/a.ts';"],
    ['a side-effect import', "import '../upper/a.ts';"],
    ['an import with a comment', "import { a } from '../upper/a.ts'; // why"],
    ['a dynamic import', "const { a } = await import('../upper/a.ts');"],
    ['an export', "export * from '../upper/a.ts';"],
    ['a file directly in src', "import { a } from '../index.ts';"],
  ])('refuses a cycle through %s', (name, code) => {
    const { status, stderr } = check(name, code);
    expect(stderr).toMatch(/has an import cycle between .*lower\/, upper\//);
    expect(stderr).toContain(`${path.join('lower', 'b.ts')} imports `);
    expect(status).toBe(1);
  });

  it.each([
    ['a cycle inside one folder', "import { c } from './c.ts';"],
    ['an example in a comment', "/**\n * import { a } from '../upper/a.ts';\n */"],
  ])('allows %s', (name, code) => {
    expect(check(name, code)).toMatchObject({ status: 0, stderr: '' });
  });
});
