/** Serial runs select requests by what they change, and report anything that they couldn't compare. */
import { firstSeeds, runCampaign, verdictOf } from '@barksim/fuzzer';
import { callFromEventLoop, runSeed, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import * as plans from '../fixtures/serial-runs/plans.sim.ts';

const fuzz = (scenario: Scenario, seeds: number) =>
  runCampaign({ scenario, seeds: firstSeeds(seeds), bail: true, checksSample: false });
const run = (scenario: Scenario) => callFromEventLoop(() => runSeed(scenario, 'trial-0'));

it('finds a lost update to a date, and passes the fix', async () => {
  expect((await run(plans.racyDate)).violations[0]?.seen).toMatch(/ends is \d+ instead of/);
  expect(verdictOf(await fuzz(plans.fixedDate, 1))).toBe('pass');
});

it('finds a lost update in a refused request', async () => {
  expect((await run(plans.racyLogin)).violations[0]?.seen).toContain('attempts is 1 instead of 2');
});

it('reports a route as untested if it only changes a generated field', async () => {
  expect((await fuzz(plans.salted, 3)).gaps).toMatchObject([
    { rule: 'data/compared', subject: 'PUT /salt', text: expect.stringContaining('plans.plan.salt') },
  ]);
});

it('reports a route as untested if its only change is accepted for any request, but not by name', async () => {
  const untested = async (scenario: Scenario) => Object.keys((await run(scenario)).tested.serialRuns!.problems!);
  expect(await untested(plans.acceptingAny)).toEqual(['POST /renewals']);
  expect(await untested(plans.acceptingRace)).toEqual(['POST /renewals']);
  expect(await untested(plans.acceptingByName)).toEqual([]);
});

it('reports the accepted differences of all interleavings', async () => {
  const { remarks } = await runCampaign({ scenario: plans.crossed, seeds: firstSeeds(1), checksSample: false });
  expect(remarks.map(({ title }) => title).sort()).toEqual(plans.CROSSED_RACES);
});

it("does not mistake a heartbeat for a request's effect", async () => {
  const { planned, problems } = (await run(plans.beating)).tested.serialRuns!;
  expect([planned!['pairs'], problems]).toEqual([{ 1: 1 }, {}]);
});

it('reports a route as untested if it shifts a timestamp by less than the tolerance', async () => {
  expect((await fuzz(plans.minutes, 1)).gaps).toMatchObject([{ rule: 'data/compared', subject: 'POST /minutes' }]);
});

/** Trials 0 to 2 race each request with itself. */
const runPairs = (scenario: Scenario) =>
  callFromEventLoop(() => ['trial-3', 'trial-4'].map((seed) => runSeed(scenario, seed)));

it('shares runs between pairs that touch different data', async () => {
  const shared = { verdict: 'pass', plan: { script: { sending: { order: [0, 1, 2] } } } };
  expect(await runPairs(plans.apart)).toMatchObject([shared, shared]);
});

it('finds a race between two seemingly independent requests, and reports it in a run of its own', async () => {
  const titles = (await runPairs(plans.sharingDraft)).flatMap(({ violations }) => violations.map(({ title }) => title));
  expect(titles).toEqual([expect.stringContaining('POST /desks and POST /lamps at once')]);
});

it('finds a race that another request in the shared run would prevent', async () => {
  const titles = (await runPairs(plans.openingAccount)).flatMap(({ violations }) =>
    violations.map(({ title }) => title),
  );
  expect(titles).toEqual([expect.stringContaining('POST /desks and POST /lamps at once')]);
});
