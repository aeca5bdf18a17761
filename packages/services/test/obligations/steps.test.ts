/** The rules `steps/succeed` and `writes/succeed`, for steps that are written by hand. */
import { expect, it } from 'vitest';
import { findRunGaps, firstSeeds, runCampaign, verdictOf } from '@barksim/fuzzer';
import { callFromEventLoop, NO_FAULTS, runSeed, type Scenario } from '@barksim/sim-core';
import { sampled, SLOW } from '../../../../testing/test-kit.ts';
import * as scenarios from '../fixtures/steps/board.sim.ts';

const firstRun = (scenario: Scenario) =>
  callFromEventLoop(() => {
    const report = runSeed(scenario, NO_FAULTS);
    const gaps = findRunGaps(scenario, report, (options) => runSeed(scenario, NO_FAULTS, options));
    const warnings = (report.remarks ?? []).map(({ title }) => title);
    return { verdict: report.verdict, gaps: gaps.map(({ text }) => text), warnings };
  });

const UNTESTED = [
  ['a step does nothing', scenarios.empty, "The step 'rest' does nothing"],
  ['a form redirects to its login', scenarios.loggedOut, 'POST board/form, which never succeeds (status 302 without'],
  [
    'only a log changes at a redirect',
    scenarios.loggedOutWithLog,
    'without a change of data). Its last reply has "/login".',
  ],
  ['only the login of a step works', scenarios.lockedOut, 'POST board/notes, which never succeeds (status 401)'],
  ['each body has errors', scenarios.graphQl, 'POST board/graphql gets status 200 with errors'],
  ['each call of gRPC fails in its trailers', scenarios.grpc, 'never succeeds (status 200 with errors)'],
  ['a rate limit never ends', scenarios.limited, 'POST board/notes gets no real answer any more'],
  ['its database never changes', scenarios.unchanged, 'No step changes any data in board. POST board/search gets'],
  ['a step succeeds only when it reads', scenarios.mixed, 'POST board/notes, which never succeeds (status 401)'],
  ['only one of two failing routes is waived', scenarios.partlyWaived, "'use' requests POST board/nots, which"],
  ['a step hides that it gets no reply', scenarios.dropped, 'POST board/drop, which never succeeds (no reply)'],
  ['only a stub gets a write, and not its database', scenarios.onlyStub, 'No step changes any data in board.'],
] as const;

const TESTED = [
  ['a form redirects after it has changed a database', scenarios.formInDatabase],
  ['a form redirects after it has changed a file', scenarios.formInFile],
  ['a step checks a refusal on a route that works', scenarios.guarded],
  ['a step that is always refused is waived', scenarios.waived],
  ['the route of a deliberate 404 is waived', scenarios.waivedRoute],
  ['a route fails during a written fault without an end', scenarios.lastingOutage],
  ['a step only connects, and reads', scenarios.listening],
  ['a rate limit ends', scenarios.throttled],
  ['it only reads, and there is no database', scenarios.reading],
  ['a search by POST is declared', scenarios.declared],
] as const;

it.each(sampled(UNTESTED, 1))('a workload is not tested if %s', async (_what, scenario, text) => {
  expect((await firstRun(scenario)).gaps).toEqual([expect.stringContaining(text)]);
});

it.each(TESTED)('a workload is tested if %s', SLOW, async (_what, scenario) => {
  expect(await firstRun(scenario)).toEqual({ verdict: 'pass', gaps: [], warnings: [] });
});

it('names each misspelled route of a step that also succeeds, and runs the seeds anyway', async () => {
  const result = await runCampaign({ scenario: scenarios.misspelled, seeds: firstSeeds(2), checksSample: false });
  expect([verdictOf(result), result.seedsRun]).toEqual(['untested', 2]);
  expect(result.gaps).toMatchObject([{ subject: 'POST board/nots' }, { subject: 'POST board/serch' }]);
});

it('a run with faults is not tested if no request succeeds without them either', SLOW, async () => {
  const scenario = scenarios.refusedWithFaults;
  const report = await callFromEventLoop(() => runSeed(scenario, '0'));
  expect(report.faultsFired).not.toEqual([]);
  const gaps = await callFromEventLoop(() => findRunGaps(scenario, report, (more) => runSeed(scenario, '0', more)));
  expect(gaps).toMatchObject([{ text: expect.stringContaining('status 401') }]);
});

it('warns of a write that changes no data, beside one that does', SLOW, async () => {
  const { gaps, warnings } = await firstRun(scenarios.searching);
  expect([gaps, warnings]).toEqual([[], ['writes/succeed: the step search changes no data']]);
});

it('warns if each write is redirected, and no table has what it has sent', SLOW, async () => {
  expect((await firstRun(scenarios.onlySession)).warnings).toEqual(['writes/succeed: each write is redirected']);
});

it('counts the missing routes of the setup and of retries, in any seed', async () => {
  const { tested } = await callFromEventLoop(() => runSeed(scenarios.misspelledElsewhere, '1'));
  expect(tested.routes).toEqual({ 'POST board/lgoin': 0, 'POST board/nots': 0, 'POST board/notes': 1 });
});

it("masks a secret in a step's route", async () => {
  const { tested } = await callFromEventLoop(() => runSeed(scenarios.secretRoute, NO_FAULTS));
  expect(JSON.stringify(tested.steps)).toContain('POST board/**********');
  expect(JSON.stringify(tested)).not.toContain('opensesame');
});

it('masks a secret in a counted route', async () => {
  const { tested } = await callFromEventLoop(() => runSeed(scenarios.secretRoute, '1'));
  expect(Object.keys(tested.routes!)).toEqual([expect.stringMatching(/^POST board\/(?!opensesame).{10}$/)]);
});
