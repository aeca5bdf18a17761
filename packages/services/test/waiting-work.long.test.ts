/** Tests the limit on work done while waiting, scaled down to 1%. Intervals simulate a server that polls. */
import { defineScenario, eventually, type ScenarioOptions } from '@barksim/authoring';
import { callFromEventLoop, runSeed, SECOND, type RunReport } from '@barksim/sim-core';
import { MAX_WAITING_WORK } from '@barksim/sim-core/internal';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { processOf } from './support/run-programs.ts';

const SERVER = "import http from 'node:http'; http.createServer(() => {}).listen(80);";
const BUSY = 'setInterval(() => {}, 100);';

beforeEach(() => void vi.spyOn(MAX_WAITING_WORK, 'inRealms', 'get').mockReturnValue(3_000));
afterEach(() => void vi.restoreAllMocks());

/** The server never responds, and the client abandons its call after this time. */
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

it('leaves a check and a rule undecided if more time might still satisfy them', async () => {
  const checks = [
    eventually('never', () => false),
    eventually('accepted', () => false),
    eventually('late', (_nodes, { view }) => view.nowMicros > 20 * SECOND),
  ];
  const { verdict, inconclusive, tested } = await runWith(3_000_000, {
    checks,
    rules: { accept: { accepted: 'It is known.' } },
  });
  expect(verdict).toBe('inconclusive');
  expect(inconclusive).toEqual([expect.stringMatching(/^never: /), expect.stringMatching(/^process\/calls-end: /)]);
  expect(tested.checks).toMatchObject({ never: 0, accepted: 1, late: 1 });
});

it('gives a rule the full time that the scenario specifies', async () => {
  const { verdict, events } = await runWith(100_000, { recoversWithin: '3m' });
  expect(verdict).toBe('pass');
  expect(events).toBeGreaterThan(3_500);
});
