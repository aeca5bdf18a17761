/** Counts the runs needed for a report. This matters because each run of a large service takes many seconds. */
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { writeProject } from '../../../../../testing/test-kit.ts';
import { barksim, failureFilesIn } from '../../support/run-barksim.ts';

const FILES = {
  'package.json': '{}',
  'server.js': `
    let value = 'lost';
    setInterval(() => {}, 100);
    require('node:http').createServer((request, response) => {
      if (request.method === 'PUT') value = 'saved';
      response.end(value);
    }).listen(80);`,
  // Only seed 1 has a fault. Every execution creates one mask.
  'shop.sim.mjs': `
    import assert from 'node:assert';
    import { defineScenario, nodeProcess } from 'barksim';
    const { COUNTS } = process.env;
    export const shop = defineScenario({
      name: 'shop',
      nodes: { shop: nodeProcess('server.js') },
      setup: () => fetch('http://shop', { method: 'PUT' }),
      finalCheck: async () => assert.equal(await (await fetch('http://shop')).text(), 'saved'),
    });
    if (COUNTS) {
      const { draw, createMask } = shop;
      const crash = { kind: 'crash', nodes: [0], at: 2_000_000, until: 3_000_000 };
      shop.draw = (streams) => ({ ...draw(streams), faults: streams.seed === '1' ? [crash] : [] });
      shop.createMask = (learned) => {
        countedRuns.push(shop.learning.profile ? '<run>' : '<learning>');
        return createMask(learned);
      };
    }`,
};

async function fuzz() {
  const runs: string[] = [];
  vi.stubGlobal('countedRuns', runs);
  onTestFinished(() => void vi.unstubAllGlobals());
  const args = ['fuzz', 'shop', '--seeds', '3', '--bail', '--no-shrink'];
  return { ...(await barksim(args, { cache: 'cache', env: { COUNTS: '1' } })), runs };
}

beforeEach(() => writeProject(FILES));

it('fuzz reports seed 1 with its story after 8 runs, and a second command knows the ports', async () => {
  // Two seeds, the repetition, two for the story, and the seed without its fault.
  const runs = Array.from({ length: 6 }, () => '<run>');
  const first = await fuzz();
  expect(first.stderr).toMatch(/^Seed 1 fails: finalCheck\n {2}AssertionError: [^]* run shop --seed 1$/m);
  expect(failureFilesIn('sim/failures')).toHaveLength(1);
  expect(first.stdout).toContain('test calls shop: GET /');
  // The service starts on its own, and then no-faults provides the profile.
  expect(first.runs).toEqual(['<learning>', '<learning>', ...runs]);
  expect((await fuzz()).runs).toEqual(['<run>', ...runs]);
});
