/** Tests a workload in real test runners and in the built package's commands. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { workingDirectory } from '../../../../testing/test-kit.ts';
import { installPackages, VITEST_CONFIG } from '../support/install-packages.ts';
import { barksim } from '../support/run-barksim.ts';

const write = (file: string, text: string): void => fs.writeFileSync(path.join(workingDirectory(), file), text);

const node = (...args: string[]): string =>
  spawnSync(process.execPath, args, { cwd: workingDirectory(), encoding: 'utf8', env: { NO_COLOR: '1' } }).stdout;

/** Returns a scenario whose final check uses `equal` to compare the server's response with `wanted`. */
const scenarioText = (name: string, wanted: string): string => `defineScenario({
  name: '${name}',
  nodes: { server: nodeProcess('server.js') },
  faults: [],
  recoversWithin: '1s',
  test: { steps: 2 },
  workload: { ask: () => fetch('http://server') },
  finalCheck: async () => equal(await (await fetch('http://server')).text(), '${wanted}'),
})`;

beforeEach(() => {
  installPackages();
  write('package.json', '{"type":"module"}');
  write('server.js', "(await import('node:http')).createServer((_, response) => response.end('yes')).listen(80);");
});

const writeScenarios = (header: string): void =>
  write(
    'both.sim.js',
    `${header}
    import { defineScenario, nodeProcess } from 'barksim';
    export const good = ${scenarioText('good', 'yes')};
    export const bad = ${scenarioText('bad', 'no')};`,
  );
const WITH_ASSERT = "import { equal } from 'node:assert';";

it('runs in Vitest and can use its expect', () => {
  writeScenarios("import { expect } from 'vitest'; const equal = (left, right) => expect(left).toBe(right);");
  const file = `
    import { simTest } from 'barksim/vitest';
    import { bad, good } from './both.sim.js';
    simTest('passes', good, { seeds: 1 });
    simTest('fails', bad, { seeds: 1, violates: 'finalCheck' });`;
  write('both.test.js', file);
  expect(node('node_modules/vitest/vitest.mjs', 'run', '--config', VITEST_CONFIG)).toMatch(/Tests +2 passed/);
});

it('runs in node:test', () => {
  writeScenarios(WITH_ASSERT);
  const file = `
    import test from 'node:test';
    import { assertHolds } from 'barksim';
    import { bad, good } from './both.sim.js';
    test('passes', () => assertHolds(good, { seeds: 1 }));
    test('fails', () => assertHolds(bad, { seeds: 1, violates: 'finalCheck' }));`;
  write('both.test.js', file);
  expect(node('--test-reporter=tap', 'both.test.js')).toContain('# pass 2');
});

it('can be verified, shrunk, replayed, debugged and viewed', async () => {
  writeScenarios(WITH_ASSERT);
  expect(await barksim(['fuzz', 'good', '--verify', '--seeds', '2'])).toMatchObject({ status: 0 });
  const { stdout } = await barksim(['run', 'bad', '--seed', '1']);
  const [, failure] = /replay (\S+)/.exec(stdout)!;
  expect(await barksim(['shrink', failure!, '--max-events', '10000'])).toMatchObject({
    status: 1,
  });
  expect(await barksim(['replay', failure!])).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('still failing after'),
  });
  expect(await barksim(['debug', failure!])).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('finalCheck'),
  });
  expect(await barksim(['view', failure!])).toMatchObject({ status: 0 });
});
