import fs from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Consent } from '../../src/init/consent.ts';
import { firstTestOf } from '../../src/init/first-test.ts';
import { placeTest } from '../../src/init/place-test.ts';
import type { UserProject } from '../../src/init/user-project.ts';
import { projectWith } from '../support/project-folder.ts';

describe('the first test', () => {
  it.each([
    ['mocha', 'test/barksim-counter.test.js', true],
    ['tsx --test "src/**/*.spec.ts"', 'src/barksim-counter.spec.ts', true],
    ['node --test checks/all.js', 'sim/counter.test.js', false],
  ])('is placed according to the test script %s', async (test, file, isMatched) => {
    const directory = projectWith();
    const project: Partial<UserProject> = {
      directory,
      testScript: test,
      scripts: { test },
      packages: {},
      agent: 'npm',
    };
    const scenario = { name: 'counter', file: 'sim/counter.sim.ts', claim: 'it counts', seeds: 200 };
    expect(await placeTest(project as UserProject, scenario, {} as Consent)).toMatchObject({ file, isMatched });
    expect(fs.readdirSync(directory)).toEqual([]);
  });

  it.each([
    ['jest', { jest: '30' }, false, 'sim/counter.test.js', "require('barksim/jest')"],
    ['jest', { jest: '30', vitest: '4' }, true, 'sim/counter.test.cjs', "require('barksim/jest')"],
    ['node --experimental-vm-modules jest.js', {}, true, 'sim/counter.test.js', "from 'barksim/jest'"],
    ['jest', { 'ts-jest': '29', '@types/jest': '30' }, false, 'sim/counter.test.ts', "from 'barksim/jest'"],
    ['vitest', { jsdom: '27' }, true, 'sim/counter.test.ts', '@vitest-environment node'],
    ['mocha', {}, true, 'sim/counter.test.js', '.timeout(0)'],
    ['', {}, true, 'sim/counter.test.js', "from 'node:test'"],
    ['ava', { ava: '6' }, true, 'sim/check-counter.js', "from 'node:test'"],
  ])('is generated to suit the test script %s with %j', (testScript, packages, isModule, file, text) => {
    const project = { testScript, packages, isModule, agent: 'npm' };
    const scenario = { name: 'counter', file: 'sim/counter.sim.ts', claim: 'it counts', seeds: 200 };
    expect(firstTestOf(project as UserProject, scenario)).toMatchObject({ file, text: expect.stringContaining(text) });
  });
});
