/** The limit on the work of a wait. Fast intervals stand for a server that polls. */
import { defineScenario, eventually, type ScenarioOptions } from '@barksim/authoring';
import { callFromEventLoop, runSeed, SECOND, type RunReport } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { processOf } from './support/run-programs.ts';

const SERVER = "import http from 'node:http'; http.createServer(() => {}).listen(80);";
const BUSY = 'setInterval(() => {}, 1);';

/** The server never replies, and the client gives its call up after this time. */
function runWith(timeoutMillis: number, options: Partial<ScenarioOptions<any, any>> = {}): Promise<RunReport> {
  const client = `import http from 'node:http';
    http.get('http://server/', { agent: false, signal: AbortSignal.timeout(${timeoutMillis}) }).on('error', () => {});`;
  const nodes = {
    server: processOf('server', SERVER),
    client: processOf('client', client),
    busy: [4, processOf('busy', BUSY)],
  };
  const faults = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }] as const;
  const scenario = defineScenario<any>({ name: 'busy', nodes, faults, ...options });
  return callFromEventLoop(() => runSeed(scenario, '1'));
}

it('leaves a check and a rule undecided that more time might still satisfy', async () => {
  const { verdict, inconclusive } = await runWith(3_000_000, { checks: [eventually('never', () => false)] });
  expect(verdict).toBe('inconclusive');
  expect(inconclusive).toEqual([expect.stringMatching(/^never: /), expect.stringMatching(/^process\/calls-end: /)]);
});

it('gives a rule all the time that the scenario has set', async () => {
  const { verdict, events } = await runWith(100_000, { recoversWithin: '3m' });
  expect(verdict).toBe('pass');
  expect(events).toBeGreaterThan(350_000);
});
