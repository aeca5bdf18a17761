/** Tests optimizations that skip work in process runs without changing the results. */
import { always, defineScenario, linearizable, uniqueResults, type Check } from '@barksim/authoring';
import { register } from '@barksim/checkers';
import { callFromEventLoop, runSeed, SECOND, type RunOptions, type RunReport } from '@barksim/sim-core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { workingDirectory } from '../../../testing/test-kit.ts';
import { findUnfinished } from '../src/obligations/processes.ts';
import { processOf } from './support/run-programs.ts';

it.for([
  ['the file', "fs.openSync('log', 'a')", 'fs.closeSync(held)'],
  ['an interval', 'setInterval(() => {}, 60_000)', 'clearInterval(held)'],
  ['a connection', "net.connect(81, 'client')", 'held.destroy()'],
] as const)('reports the line that leaks %s after runs that skipped stack traces', async ([leaked, open, close]) => {
  const text = `import fs from 'node:fs'; import http from 'node:http'; import net from 'node:net';
    http.createServer(({ url }, response) => {
      const held = ${open};
      setTimeout(() => {
        if (url === '/1') response.statusCode = 500;
        else ${close};
        response.end();
      }, 100);
    }).listen(80);`;
  const asks = `import http from 'node:http'; import net from 'node:net';
    net.createServer().listen(81);
    for (let at = 1; at < 12; at += 1)
      setTimeout(() => http.get('http://server/' + at, (reply) => reply.resume()), at * 300);`;
  const nodes = { server: processOf('server', text), client: processOf('client', asks) };
  const scenario = defineScenario({ name: 'late-leak', nodes, faults: [] });
  await callFromEventLoop(() => runSeed(scenario, '0', { untilMicros: 1 }));
  const { violations } = await callFromEventLoop(() => runSeed(scenario, '0'));
  expect(violations).toMatchObject([{ seen: expect.stringMatching(`holds ${leaked} .*server.ts:3`) }]);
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

it('does not check a history while an operation is in progress', async () => {
  const text = `import { history } from 'barksim/inside';
    const write = history.invoke({ f: 'write', value: 1 });
    history.ok(history.invoke({ f: 'read' }), 7);
    setTimeout(() => history.ok(write, null), 2_000);`;
  const nodes = { client: processOf('client', text) };
  const scenario = defineScenario({ name: 'open', nodes, faults: [], checks: [linearizable(register())] });
  const { simulatedMicros } = await callFromEventLoop(() => runSeed(scenario, '0'));
  expect(Math.floor(simulatedMicros / SECOND)).toBe(2);
});

it("caches a client's longer run, but only for the same ready-made checks", async () => {
  // The bundler defines this name. Without it, nothing is cached.
  vi.stubGlobal('BARKSIM_BUILD', 'test');
  vi.stubEnv('BARKSIM_CACHE', workingDirectory());
  onTestFinished(() => void vi.unstubAllGlobals());
  const text = `import { history } from 'barksim/inside'; import { setTimeout } from 'node:timers/promises';
    for (;;) await setTimeout(2_000, history.ok(history.invoke({ f: 'read' }), 7));`;
  const nodes = { client: processOf('client', text) };
  const judge = async (check: Check) => {
    const scenario = defineScenario({ name: 'slow', nodes, faults: [], duration: '1s', checks: [check] });
    const runAgain = vi.fn<(options: RunOptions) => RunReport>((options) => runSeed(scenario, 'no-faults', options));
    const gaps = await callFromEventLoop(() => findUnfinished(runSeed(scenario, 'no-faults'), runAgain, scenario));
    return { gaps: gaps.length, runs: runAgain.mock.calls.length };
  };
  expect(await judge(uniqueResults('write'))).toEqual({ gaps: 0, runs: 1 });
  expect(await judge(uniqueResults('write'))).toEqual({ gaps: 0, runs: 0 });
  expect(await judge(uniqueResults('read'))).toEqual({ gaps: 1, runs: 1 });
  await judge(always('own', () => true));
  expect(await judge(always('own', () => true))).toEqual({ gaps: 0, runs: 1 });
});
