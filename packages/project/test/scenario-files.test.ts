import { beforeEach, describe, expect, it } from 'vitest';
import { writeProject } from '../../../testing/test-kit.ts';
import { compiled, inProject } from './in-project.ts';

const scenarioText = (name: string): string => `{ name: '${name}', draw() {}, build() {} }`;

function loadNames(wanted?: string): Promise<string[]> {
  return inProject(async (directory) => {
    const files = await compiled.loadScenarioFiles(await compiled.findLayout(directory), wanted);
    return files.flatMap(({ scenarios }) => scenarios.map(({ name }) => name));
  });
}

beforeEach(() => writeProject({ 'package.json': {} }));

it('loads each scenario once, from named, default and CommonJS exports', async () => {
  writeProject({
    'a.sim.ts': `export const a = ${scenarioText('a')}; export default a; export const nothing = null;`,
    'b.sim.mjs': `export default [${scenarioText('b')}, { name: 'x', draw() {} }, { name: 'y', build() {} }];`,
    'c.sim.js': `module.exports = { c: ${scenarioText('c')}, nameless: { draw() {}, build() {} } };`,
  });
  expect(await loadNames()).toEqual(['a', 'b', 'c']);
});

it.each(['./name', './name.js', './name.ts'])('finds a TypeScript file that is imported as %s', async (specifier) => {
  writeProject({
    'name.ts': "export enum Name { First = 'first' }",
    'a.sim.ts': `import { Name } from '${specifier}'; export default { ...${scenarioText('a')}, name: Name.First };`,
  });
  expect(await loadNames()).toEqual(['first']);
});

it('respects the path and decorator settings in tsconfig.json', async () => {
  writeProject({
    'tsconfig.json': { compilerOptions: { experimentalDecorators: true, paths: { '@lib/*': ['./lib/*'] } } },
    'lib/rename.ts': `export const rename = (): any => class { static title = 'renamed'; };`,
    'sim/a.sim.ts': `
      import { rename } from '@lib/rename';
      @rename class Named { static title = 'plain'; }
      export const a = { ...${scenarioText('a')}, name: Named.title };`,
  });
  expect(await loadNames()).toEqual(['renamed']);
});

it("keeps the wanted file's changes to the environment, but not those of the other files", async () => {
  writeProject({
    'a.sim.mjs': `process.env.LEVEL = 'a'; export default ${scenarioText('a')};`,
    'b.sim.mjs': `process.env.LEVEL ??= 'b'; export default ${scenarioText('b')};`,
  });
  const level = await inProject(async (directory) => {
    await compiled.loadScenarioFiles(await compiled.findLayout(directory), 'b');
    return process.env['LEVEL'];
  });
  expect(level).toBe('b');
});

it('skips a broken file only if another one has the wanted scenario', async () => {
  writeProject({ 'a.sim.ts': 'throw 7;', 'b.sim.ts': `export default ${scenarioText('b')};` });
  expect(await loadNames('b')).toEqual(['b']);
  await expect(loadNames('a')).rejects.toThrow('cannot load a.sim.ts');
  await expect(loadNames()).rejects.toThrow('cannot load a.sim.ts');
});

it("points to the user's source line when a dependency throws", async () => {
  writeProject({
    'node_modules/strict/index.js': "exports.check = () => { throw new Error('refused'); };",
    'a.sim.mjs': "import { check } from 'strict';\ncheck();",
  });
  await expect(loadNames()).rejects.toThrow('cannot load a.sim.mjs: Error: refused (a.sim.mjs:2:1)');
});

it.each(['a.sim.mjs', 'b.mjs', 'c.js'])('points to a syntax error in the ES module %s', async (broken) => {
  writeProject({
    'package.json': { type: 'module' },
    'a.sim.mjs': "import './b.mjs';",
    'b.mjs': "import './c.js';",
    'c.js': '',
    [broken]: '\nexport const x = ;',
  });
  await expect(loadNames()).rejects.toThrow(`cannot load a.sim.mjs: SyntaxError: Unexpected token (${broken}:2:18)`);
});

describe('a scenario file is refused', () => {
  const cases: [string, string, RegExp][] = [
    ['if it throws', '\nconst text: any = null;\ntext.length;', /TypeError: .*'length'.* \(sim\/a\.sim\.ts:3:6\)$/],
    [
      'if it has a syntax error',
      '\nlet x: = 3;',
      /^cannot load sim\/a\.sim\.ts: SyntaxError: .* \(sim\/a\.sim\.ts:2:8\)$/,
    ],
    [
      'if an import fails',
      "import './b';",
      /^cannot load sim\/a\.sim\.ts: .*Cannot find module .*sim\/b' imported from/,
    ],
    [
      'if it imports an unknown barksim entry point',
      "import 'barksim/x';",
      /unknown import 'barksim\/x': expected barksim, barksim\/raft/,
    ],
    ['without a scenario', 'export const x = 3;', /^no scenario in sim\/a\.sim\.ts: expected an export such as/],
    [
      'if another scenario has the same name',
      `export const a = ${scenarioText('a')};\n\nexport default ${scenarioText('a')};`,
      /^two scenarios are named "a": rename one of them, in sim\/a\.sim\.ts:1 or sim\/a\.sim\.ts:3$/,
    ],
  ];
  it.each(cases)('%s', async (_why, text, expected) => {
    writeProject({ 'sim/a.sim.ts': text });
    await expect(loadNames()).rejects.toMatchObject({ name: 'UsageError', message: expect.stringMatching(expected) });
  });
});
