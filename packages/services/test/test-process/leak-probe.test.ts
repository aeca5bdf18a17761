/** After a failed request, the test continues until `process/no-leak` can distinguish a leak from a pool. */
import { expect, it } from 'vitest';
import { callFromEventLoop, runSeed, SECOND, type RunReport, type Scenario } from '@barksim/sim-core';
import { SLOW } from '../../../../testing/test-kit.ts';
import * as scenarios from '../fixtures/leaks/shop.sim.ts';

const run = (scenario: Scenario): Promise<RunReport> => callFromEventLoop(() => runSeed(scenario, '1'));

it.each([
  ['a pooled connection', scenarios.leakyPool, /leaks connections to backend$/, 'got status 500'],
  ['an interval', scenarios.leakyInterval, /leaks intervals in .*shop\.mjs$/, 'got status 500'],
  ['an uploaded file', scenarios.leakyUpload, /leaks files in .*shop\.mjs$/, 'lost its connection'],
])('%s leaked by a failed request is a violation', SLOW, async (_what, scenario, title, failure) => {
  expect((await run(scenario)).violations).toMatchObject([
    { property: 'process/no-leak', title: expect.stringMatching(title), seen: expect.stringContaining(failure) },
  ]);
});

it.each([
  ['a connection whose pool never shrinks', scenarios.leakyLastingPool],
  ['a file that only failed requests open', scenarios.leakyErrorLog],
])('%s is not reported, because no request proves that it leaked', SLOW, async (_what, scenario) => {
  expect(await run(scenario)).toMatchObject({ verdict: 'pass', remarks: [] });
});

it.each([
  ['a pool that shrinks', scenarios.shrinkingPool, 20],
  ['a pool that never shrinks', scenarios.lastingPool, 20],
  ['a pool with a minimum size', scenarios.poolWithMinimum, 25],
  ['a pool that gets its connection back a minute after the failure', scenarios.lateRelease, 140],
  ['a shared connection that is replaced twice after the failure', scenarios.reconnecting, 20],
  ['a log file opened by the failed request', scenarios.errorLog, 15],
  ['an upload that closes its file', scenarios.upload, 10],
  ['a run without a failed request', scenarios.noFailure, 10],
])('%s passes without a warning or a long wait', SLOW, async (_what, scenario, maxSeconds) => {
  const { verdict, remarks, simulatedMicros } = await run(scenario);
  expect([verdict, remarks]).toEqual(['pass', []]);
  expect(simulatedMicros).toBeLessThan(maxSeconds * SECOND);
});
