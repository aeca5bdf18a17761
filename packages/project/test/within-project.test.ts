import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { testProject, workingDirectory, writeProject } from '../../../testing/test-kit.ts';
import { projectDirectory, projectMap } from '@barksim/processes/current-project';
import { maskPrivateValues } from '@barksim/wire';
import { compiled, inProject } from './in-project.ts';

const { importUserModule, projectOfProcess, withinProject } = compiled;

describe('a command', () => {
  it("has exactly the project's directory, variables and cache", async () => {
    const directory = workingDirectory();
    const project = { directory, env: { PATH: 'bin', BARKSIM_CACHE: 'usual' } };
    expect(await withinProject(project, projectOfProcess)).toEqual(project);
    expect(await withinProject(project, projectDirectory)).toBe(directory);
    expect(await withinProject({ ...project, cache: 'own' }, () => process.env['BARKSIM_CACHE'])).toBe('own');
  });

  it.each(['resolve', 'reject'] as const)('restores the process state when its promise %ss', async (end) => {
    const before = projectOfProcess();
    const work = (): Promise<void> => {
      process.env['ADDED'] = '1';
      process.chdir('..');
      return end === 'resolve' ? Promise.resolve() : Promise.reject(new Error('failed'));
    };
    await Promise.allSettled([
      withinProject({ directory: workingDirectory(), env: { PATH: 'bin' }, cache: 'own' }, work),
    ]);
    expect(projectOfProcess()).toEqual(before);
    expect(projectDirectory()).toBe(before.directory);
  });

  it('can reenter its own project, but cannot enter another', async () => {
    const project = testProject();
    await withinProject(project, async () => {
      expect(await withinProject(project, () => 'inner')).toBe('inner');
      await expect(withinProject(testProject(), () => {})).rejects.toThrow('wait until the command in');
      expect(process.cwd()).toBe(project.directory);
    });
  });

  it('starts with empty caches', async () => {
    const cache = projectMap().set('file', 'old');
    expect(await withinProject(testProject(), () => cache.size)).toBe(0);
  });

  it('masks the secrets in its own variables, and not those of an earlier command', async () => {
    const secret = 'k8Zq2vLw9Xr4Tb7N';
    const mask = (): string => maskPrivateValues(secret);
    expect(await withinProject(testProject({ API_TOKEN: secret }), mask)).not.toContain(secret);
    expect(await withinProject(testProject(), mask)).toBe(secret);
  });
});

describe('the next command', () => {
  const load = (file: string): Promise<unknown> =>
    inProject(async (directory) => (await importUserModule(path.join(directory, file), directory))['default']);

  it.each([
    ['an ES module', 'value.mjs', 'export default', 'main.mjs', "export { default } from './value.mjs';"],
    ['TypeScript', 'value.ts', 'export default <number>', 'main.ts', "export { default } from './value';"],
    [
      'required CommonJS',
      'value.cjs',
      'module.exports =',
      'main.cjs',
      "module.exports = Number(require('./value.cjs'));",
    ],
    ['imported CommonJS', 'value.cjs', 'module.exports =', 'main.ts', "export { default } from './value.cjs';"],
    ['required JSON', 'value.json', '', 'main.cjs', "module.exports = require('./value.json');"],
  ])('sees an edit to %s', async (_kind, file, start, main, text) => {
    writeProject({ [main]: text });
    for (const value of [1, 2]) {
      writeProject({ [file]: `${start} ${value}` });
      expect(await load(main)).toBe(value);
    }
  });

  it('finds an imported file that has moved', async () => {
    writeProject({ 'main.ts': "export { default } from './value';", 'value.ts': 'export default 1;' });
    expect(await load('main.ts')).toBe(1);
    fs.rmSync(path.join(workingDirectory(), 'value.ts'));
    writeProject({ 'value/index.ts': 'export default 2;' });
    expect(await load('main.ts')).toBe(2);
  });

  it('masks a secret that a file puts into the environment', async () => {
    writeProject({ 'main.ts': "process.env.API_TOKEN = 'zq7Xk9vW2mLp4Rt';" });
    await load('main.ts');
    expect(maskPrivateValues('got zq7Xk9vW2mLp4Rt')).not.toContain('zq7');
  });

  it('loads a file that was broken before', async () => {
    writeProject({ 'main.ts': 'export default =' });
    await expect(load('main.ts')).rejects.toThrow('SyntaxError');
    writeProject({ 'main.ts': 'export default 1;' });
    expect(await load('main.ts')).toBe(1);
  });

  it.each(['barksim', 'installed'])('keeps the loaded package %s', async (name) => {
    writeProject({
      'node_modules/installed/index.js': "exports.engine = { name: 'fake' };",
      'main.ts': `export { engine as default } from '${name}';`,
    });
    const engine = await load('main.ts');
    expect(engine).toEqual({ name: 'fake' });
    expect(await load('main.ts')).toBe(engine);
  });
});
