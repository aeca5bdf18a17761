/** The default faults find bugs that take minutes or a silently dead connection to show up, and pass their fixes. */
import fs from 'node:fs';
import { describeFailure, withStory } from '@barksim/debugger';
import { callFromEventLoop, failureOf, runSeed, UNREACHED_TIMER, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import * as scenarios from '../fixtures/production/app.sim.ts';

const run = (scenario: Scenario, seed: string) => callFromEventLoop(() => runSeed(scenario, seed));

// docs/reference/faults.md lists which seeds get these faults.
it.each([
  ['keeps-connection', '6', scenarios.keepsConnection, /Violated: finalCheck.*Fault \(dead-connection\)/s],
  ['hourly-job', '18', scenarios.hourlyJob, /Violated: process\/no-crash.*ECONNREFUSED/s],
  ['wall-clock', '42', scenarios.wallClock, /Violated: finalCheck.*set back by (?:1h|60m)/s],
])('the %s bug fails seed %s, which otherwise passes', async (_mistake, seed, scenario, report) => {
  const failure = await callFromEventLoop(() => withStory(scenario, failureOf(scenario, runSeed(scenario, seed))!));
  expect(describeFailure(failure, undefined, { showsDetails: true })).toMatch(report);
  expect((await run(scenarios.correct, seed)).verdict).toBe('pass');
});

it('lists a daily timer that no outage reaches, but does not list timeouts', async () => {
  const file = 'test/fixtures/production/app.cjs';
  const line = fs.readFileSync(file, 'utf8').split('\n').indexOf('setInterval(() => {}, 86_400_000);') + 1;
  const names = Object.keys((await run(scenarios.correct, '18')).coverage);
  expect(names.filter((name) => name.startsWith(UNREACHED_TIMER))).toEqual([`${UNREACHED_TIMER}${file}:${line}`]);
});

it('never stalls the test process', async () => {
  expect((await run(scenarios.stalled, '1')).coverage).toMatchObject({ 'fault/stalls': 1, 'unfired/stalls': 1 });
});
