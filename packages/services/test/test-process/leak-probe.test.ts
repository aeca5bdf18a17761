/** After a failed request, the test goes on until `process/no-leak` can tell a leak from a pool. */
import { expect, it } from 'vitest';
import { callFromEventLoop, runSeed, SECOND, type RunReport, type Scenario } from '@barksim/sim-core';
import { SLOW } from '../../../../testing/test-kit.ts';
import * as scenarios from '../fixtures/leaks/shop.sim.ts';

const run = (scenario: Scenario): Promise<RunReport> => callFromEventLoop(() => runSeed(scenario, '1'));

it.each([
  ['a connection of a pool', scenarios.leakyPool, /leaks connections to backend$/, 'got status 500'],
  ['an interval', scenarios.leakyInterval, /leaks intervals in .*shop\.mjs$/, 'got status 500'],
  ['the file of an upload', scenarios.leakyUpload, /leaks files in .*shop\.mjs$/, 'lost its connection'],
])('%s that a failed request has lost is a violation', SLOW, async (_what, scenario, title, failure) => {
  expect((await run(scenario)).violations).toMatchObject([
    { property: 'process/no-leak', title: expect.stringMatching(title), seen: expect.stringContaining(failure) },
  ]);
});

it.each([
  ['a connection whose pool never shrinks', scenarios.leakyLastingPool],
  ['a file that only failed requests open', scenarios.leakyErrorLog],
])('%s is not reported, because no request proves its loss', SLOW, async (_what, scenario) => {
  expect(await run(scenario)).toMatchObject({ verdict: 'pass', remarks: [] });
});

it.each([
  ['a pool that shrinks', scenarios.shrinkingPool, 20],
  ['a pool that never shrinks', scenarios.lastingPool, 20],
  ['a pool with a minimum', scenarios.poolWithMinimum, 25],
  ['a pool that gets its connection back a minute after the failure', scenarios.lateRelease, 140],
  ['a shared connection that is replaced twice after the failure', scenarios.reconnecting, 20],
  ['a log file that the failed request has opened', scenarios.errorLog, 15],
  ['an upload that closes its file', scenarios.upload, 10],
  ['a run without a failed request', scenarios.noFailure, 10],
])('%s passes without a warning, and without a long wait', SLOW, async (_what, scenario, maxSeconds) => {
  const { verdict, remarks, simulatedMicros } = await run(scenario);
  expect([verdict, remarks]).toEqual(['pass', []]);
  expect(simulatedMicros).toBeLessThan(maxSeconds * SECOND);
});
