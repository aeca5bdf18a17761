/** A workload that is written in a test file, in real test runners and in the commands of the built package. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { installPackages } from './support/install-packages.ts';
import { barksim, workingDirectory } from './support/spawn-barksim.ts';

const write = (file: string, text: string): void => fs.writeFileSync(path.join(workingDirectory(), file), text);

const node = (...args: string[]): string =>
  spawnSync(process.execPath, args, { cwd: workingDirectory(), encoding: 'utf8', env: { NO_COLOR: '1' } }).stdout;

/** The final check compares the answer of the server with `wanted`, by a function `equal`. */
const scenarioText = (name: string, wanted: string): string => `defineScenario({
  name: '${name}',
  nodes: { server: nodeProcess('server.js') },
  faults: ['pause'],
  load: { steps: 2 },
  workload: { ask: () => fetch('http://server') },
  finalCheck: async () => equal(await (await fetch('http://server')).text(), '${wanted}'),
})`;

beforeEach(() => {
  installPackages();
  write('package.json', '{"type":"module"}');
  write('server.js', "(await import('node:http')).createServer((_, response) => response.end('yes')).listen(80);");
});

it('runs in vitest, with its expect', () => {
  const file = `
    import { describe, expect } from 'vitest';
    import { defineScenario, nodeProcess } from 'barksim';
    import { simTest } from 'barksim/vitest';
    const equal = (left, right) => expect(left).toBe(right);
    simTest('passes', ${scenarioText('good', 'yes')}, { seeds: 1 });
    describe('group', () => simTest('fails', ${scenarioText('bad', 'no')}, { seeds: 1, violates: 'finalCheck' }));`;
  write('inline.test.js', file);
  expect(node('node_modules/vitest/vitest.mjs', 'run')).toMatch(/Tests +2 passed/);
});

it('runs in the body of a test of node:test', () => {
  const file = `
    import { equal } from 'node:assert';
    import test from 'node:test';
    import { assertHolds, defineScenario, nodeProcess } from 'barksim';
    test('passes', async () => { await assertHolds(${scenarioText('good', 'yes')}, { seeds: 1 }); });
    test('fails', () => assertHolds(${scenarioText('bad', 'no')}, { seeds: 1, violates: 'finalCheck' }));`;
  write('inline.test.js', file);
  expect(node('--test-reporter=tap', 'inline.test.js')).toContain('# pass 2');
});

it('can be verified, shrunk, replayed, debugged and viewed', async () => {
  const file = `
    import { equal } from 'node:assert';
    import { defineScenario, nodeProcess } from 'barksim';
    export const good = ${scenarioText('good', 'yes')};
    export const bad = ${scenarioText('bad', 'no')};`;
  write('both.sim.js', file);
  expect(await barksim(['fuzz', 'good', '--verify', '--seeds', '2', '--workers', '1'])).toMatchObject({ status: 0 });
  const { stdout } = await barksim(['run', 'bad', '--seed', '1']);
  const [, failure] = /replay (\S+)/.exec(stdout)!;
  expect(await barksim(['shrink', failure!, '--max-events', '10000'])).toMatchObject({
    status: 1,
  });
  expect(await barksim(['replay', failure!])).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('still so after'),
  });
  expect(await barksim(['debug', failure!])).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('finalCheck'),
  });
  expect(await barksim(['view', failure!])).toMatchObject({ status: 0 });
});
