/** Work that runs of processes skip, without a change in their results. */
import { defineScenario, linearizable, uniqueResults } from '@barksim/authoring';
import { register } from '@barksim/checkers';
import { callFromEventLoop, runSeed, SECOND, type RunOptions } from '@barksim/sim-core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { workingDirectory } from '../../../test-kit.ts';
import { findUnfinished } from '../src/obligations/processes.ts';
import { processOf } from './support/run-programs.ts';

it('names the line of a leaked file, although earlier runs needed no stack traces', async () => {
  const text = `import fs from 'node:fs'; import http from 'node:http';
    http.createServer((_, response) => response.end(String(fs.openSync('log', 'a')))).listen(80);`;
  const asks = `import http from 'node:http';
    for (let at = 1; at < 9; at += 1) setTimeout(() => http.get('http://server', (reply) => reply.resume()), at * 300);`;
  const nodes = { server: processOf('server', text), client: processOf('client', asks) };
  const scenario = defineScenario({ name: 'late-leak', nodes, faults: [] });
  await callFromEventLoop(() => runSeed(scenario, '0', { untilMicros: 1 }));
  const { remarks } = await callFromEventLoop(() => runSeed(scenario, '0'));
  expect(remarks).toMatchObject([{ seen: expect.stringMatching(/holds the file log .*server.ts:2/) }]);
});

it.for([
  ['uniqueResults', uniqueResults()],
  ['linearizable', linearizable(register())],
] as const)('%s ends a run soon after a wrong result', async ([, check]) => {
  const text = `import { history } from 'barksim/inside';
    setInterval(() => history.ok(history.invoke({ f: 'read' }), 7), 100);`;
  const nodes = { client: processOf('client', text) };
  const scenario = defineScenario({ name: 'wrong', nodes, faults: [], checks: [check] });
  const { verdict, simulatedMicros } = await callFromEventLoop(() => runSeed(scenario, '0'));
  expect(verdict).toBe('violation');
  expect(simulatedMicros).toBeLessThan(SECOND);
});

it('finds an unfinished client again without a second longer run', async () => {
  // The bundler defines this name. Without it, nothing is cached.
  vi.stubGlobal('BARKSIM_BUILD', 'test');
  vi.stubEnv('BARKSIM_CACHE', workingDirectory());
  onTestFinished(() => void vi.unstubAllGlobals());
  const client = processOf('client', `import fs from 'node:fs'; setTimeout(fs.writeFileSync, 20_000, 'done', '');`);
  const scenario = defineScenario({ name: 'slow', nodes: { client }, faults: [], duration: '1s' });
  const runAgain = vi.fn((options: RunOptions) => runSeed(scenario, 'no-faults', options));
  const find = () => callFromEventLoop(() => findUnfinished(runSeed(scenario, 'no-faults'), runAgain, scenario));
  expect([...(await find()), ...(await find())].map(({ rule }) => rule)).toEqual([
    'process/finishes',
    'process/finishes',
  ]);
  expect(runAgain).toHaveBeenCalledOnce();
});
