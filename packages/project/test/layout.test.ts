import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { writeProject } from '../../../testing/test-kit.ts';
import { checkConfig } from '../src/config.ts';
import { compiled, inProject } from './in-project.ts';

/** Returns the layout that applies in a folder, with relative paths. */
function layoutIn(folder: string): Promise<object> {
  return inProject(async () => {
    const layout = await compiled.findLayout(path.resolve(folder));
    const files = compiled.findScenarioFiles(layout);
    return { directory: relative(layout.directory), failures: relative(layout.failures), files: files.map(relative) };
  });
}

const relative = (file: string): string => path.relative('', file).replaceAll(path.sep, '/');

describe('the project', () => {
  beforeEach(() => {
    for (const file of ['a.sim.ts', 'lib/b.sim.js', 'sim/deep/c.sim.cjs', 'sim/d.ts', 'src/node_modules/e.sim.js'])
      writeProject({ [file]: '' });
  });

  it('is just the current folder if there is no config file or package.json', async () => {
    expect(await layoutIn('.')).toEqual({ directory: '', failures: 'barksim-failures', files: ['a.sim.ts'] });
  });

  it('starts at the nearest package.json and finds scenario files in the usual folders', async () => {
    writeProject({ 'package.json': {} });
    const files = ['a.sim.ts', 'sim/deep/c.sim.cjs'];
    expect(await layoutIn('sim/deep')).toEqual({ directory: '', failures: 'sim/failures', files });
  });

  it('starts at the config file, even if a package.json is nearer', async () => {
    const config = "export default { scenarios: ['sim/*.ts', 'lib/*.js'], failures: 'found' } as const;";
    writeProject({ 'lib/package.json': {}, 'barksim.config.ts': config });
    expect(await layoutIn('lib')).toEqual({ directory: '', failures: 'found', files: ['lib/b.sim.js', 'sim/d.ts'] });
  });
});

describe('the config', () => {
  it.each([{}, { scenarios: 'a' }, { failures: undefined }])('can be %j', (config) => {
    expect(checkConfig(config, 'barksim.config.ts')).toBe(config);
  });

  it.each([
    [{ scenario: 'a' }, "unknown option 'scenario' in barksim.config.ts; did you mean scenarios?"],
    [{ seeds: 5 }, "unknown option 'seeds' in barksim.config.ts; expected one of scenarios, failures"],
    [{ scenarios: [1] }, '`scenarios[0]` in barksim.config.ts is 1; expected a glob pattern'],
    [{ failures: '' }, '`failures` in barksim.config.ts is ""; expected a directory such as \'sim/failures\''],
    [null, 'expected `export default'],
    [[], 'expected `export default'],
    [undefined, 'invalid barksim.config.ts: expected `export default defineConfig({ … })`'],
  ])('cannot be %j', (config, message) => {
    expect(() => checkConfig(config, 'barksim.config.ts')).toThrow(message);
  });
});
