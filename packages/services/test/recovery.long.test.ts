import { defineScenario, eventually, type ScenarioOptions } from '@barksim/authoring';
import { callFromEventLoop, MINUTE, runSeed, SECOND } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { createProject, runInProject } from './support/run-project.ts';
import { processOf } from './support/run-programs.ts';

/** Returns the violation's message, if any. The queued job is due after 200 seconds. */
async function seenWith(
  polling: string,
  options: Partial<ScenarioOptions<any, any>> = {},
): Promise<string | undefined> {
  const source = `import { expose } from 'barksim/inside';
    let runAt = Date.now() + 200_000;
    let isDone = false;
    const poll = () => (isDone ||= Date.now() >= runAt);
    expose('isDone', () => isDone);
    ${polling}`;
  const checks = [eventually('done', ({ queue }) => queue.state.exposed['isDone'] === true)];
  const nodes = { queue: processOf('queue', source) };
  const scenario = defineScenario({ name: 'queue', nodes, faults: [], checks, ...options });
  return (await callFromEventLoop(() => runSeed(scenario, '1'))).violations[0]?.seen;
}

const BUSY = 'setInterval(poll, 10);';

it('gives up on a busy system after two minutes, and suggests `recoversWithin`', async () => {
  expect(await seenWith(BUSY)).toMatch(
    /still failing after 1[23]\ds without faults; to wait longer, set `recoversWithin`/,
  );
  expect(await seenWith(BUSY, { recoversWithin: '4m' })).toBeUndefined();
});

it('waits longer for a quiet system, and for a busy one with a long timer', async () => {
  expect(await seenWith('setInterval(poll, 1000);')).toBeUndefined();
  expect(await seenWith(`${BUSY} setTimeout(poll, 110_000);`)).toBeUndefined();
});

it('waits for a clock that was set back, unless the scenario sets `recoversWithin`', async () => {
  const faults = [{ kind: 'clock-step', nodes: [0], stepMicros: -60 * MINUTE, at: SECOND }] as const;
  const polling = 'setInterval(poll, 300); setTimeout(() => (runAt -= 150_000));';
  expect(await seenWith(polling, { faults })).toBeUndefined();
  expect(await seenWith(polling, { faults, recoversWithin: '6m' })).toContain('too slow or stuck');
});

it('passes a busy service that repairs a value after five minutes, and counts the late final check', async () => {
  createProject({
    'server.cjs': `let value = 'lost';
      setInterval(() => {}, 100);
      setTimeout(() => (value = 'saved'), 300_000);
      require('node:http').createServer((request, response) => {
        if (request.method === 'PUT') value = 'saved';
        response.end(value);
      }).listen(80);`,
    'shop.sim.mjs': `import assert from 'node:assert';
      import { defineScenario } from '@barksim/authoring';
      import { nodeProcess } from '@barksim/services';
      export default defineScenario({
        name: 'shop',
        nodes: { shop: nodeProcess('server.cjs') },
        faults: [{ kind: 'crash', nodes: [0], at: 2_000_000, until: 3_000_000 }],
        setup: () => fetch('http://shop', { method: 'PUT' }),
        finalCheck: async () => assert.equal(await (await fetch('http://shop')).text(), 'saved'),
      });`,
  });
  const { verdict, coverage } = await runInProject('shop.sim.mjs', 'shop', '1');
  expect(verdict).toBe('pass');
  expect(Object.keys(coverage)).toContainEqual(expect.stringMatching(/^recovered\/\d{3}s\/finalCheck/));
});
