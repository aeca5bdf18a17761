import { describe, expect, it } from 'vitest';
import { firstTestOf } from '../../src/init/first-test.ts';
import type { UserProject } from '../../src/init/user-project.ts';

describe('the first test', () => {
  it.each([
    ['jest', { jest: '30' }, false, 'sim/counter.test.js', "require('barksim/jest')"],
    ['jest', { jest: '30', vitest: '4' }, true, 'sim/counter.test.cjs', "require('barksim/jest')"],
    ['node --experimental-vm-modules jest.js', {}, true, 'sim/counter.test.js', "from 'barksim/jest'"],
    ['jest', { 'ts-jest': '29', '@types/jest': '30' }, false, 'sim/counter.test.ts', "from 'barksim/jest'"],
    ['vitest', { jsdom: '27' }, true, 'sim/counter.test.ts', '@vitest-environment node'],
    ['vitest', {}, true, 'sim/counter.test.ts', "import counter from './counter.sim.js'"],
    ['mocha', {}, true, 'sim/counter.test.js', '.timeout(0)'],
    ['', {}, true, 'sim/counter.test.js', "from 'node:test'"],
    ['ava', { ava: '6' }, true, 'sim/check-counter.js', "from 'node:test'"],
  ])('is generated to suit the test script %s with %j', (testScript, packages, isModule, file, text) => {
    const project = { testScript, packages, isModule, agent: 'npm' };
    const test = firstTestOf(project as UserProject, 'sim/counter.sim.ts');
    expect(test).toMatchObject({ file, text: expect.stringContaining(text) });
  });
});
