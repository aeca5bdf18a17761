/** Tests the `steps/succeed` and `writes/succeed` rules with handwritten steps. */
import { expect, it } from 'vitest';
import { findRunGaps, firstSeeds, runCampaign, verdictOf } from '@barksim/fuzzer';
import { callFromEventLoop, NO_FAULTS, runSeed, Timeline, type Scenario } from '@barksim/sim-core';
import { faultStatuses } from '@barksim/sim-core/internal';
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
  ['a form redirects to the login', scenarios.loggedOut, 'POST board/form, which never succeeds (status 302 without'],
  [
    'a redirect only changes a log',
    scenarios.loggedOutWithLog,
    'without changing data). The last response contained "/login".',
  ],
  ["only a step's login works", scenarios.lockedOut, 'POST board/notes, which never succeeds (status 401)'],
  ['every response body contains errors', scenarios.graphQl, 'POST board/graphql returns status 200 with errors'],
  ['every gRPC call fails in its trailers', scenarios.grpc, 'never succeeds (status 200 with errors)'],
  ['a rate limit never ends', scenarios.limited, 'POST board/notes keeps failing, even after a long wait'],
  ['its database never changes', scenarios.unchanged, 'No step changes any data in board. POST board/search gets'],
  ['a step succeeds only when it reads', scenarios.mixed, 'POST board/notes, which never succeeds (status 401)'],
  ['only one of two failing routes is waived', scenarios.partlyWaived, "'use' requests POST board/nots, which"],
  ['a step hides that it gets no reply', scenarios.dropped, 'POST board/drop, which never succeeds (no reply)'],
  ['a write reaches a stub but not the database', scenarios.onlyStub, 'No step changes any data in board.'],
] as const;

const TESTED = [
  ['a form redirects after changing a database', scenarios.formInDatabase],
  ['a form redirects after changing a file', scenarios.formInFile],
  ['a step checks a refusal on a route that works', scenarios.guarded],
  ['a step that is always refused is waived', scenarios.waived],
  ['a route that returns 404 on purpose is waived', scenarios.waivedRoute],
  ['a route fails during a scheduled fault that never ends', scenarios.lastingOutage],
  ['a step only connects and reads', scenarios.listening],
  ['a rate limit ends', scenarios.throttled],
  ['it only reads, and there is no database', scenarios.reading],
  ['a search that uses POST is declared', scenarios.declared],
] as const;

it.each(sampled(UNTESTED, 1))('a workload is not tested if %s', async (_what, scenario, text) => {
  expect((await firstRun(scenario)).gaps).toEqual([expect.stringContaining(text)]);
});

it.each(TESTED)('a workload is tested if %s', SLOW, async (_what, scenario) => {
  expect(await firstRun(scenario)).toEqual({ verdict: 'pass', gaps: [], warnings: [] });
});

it('lists every misspelled route in an otherwise working step, and still runs the seeds', SLOW, async () => {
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

it('warns about a write that changes no data, if another write does', SLOW, async () => {
  const { gaps, warnings } = await firstRun(scenarios.searching);
  expect([gaps, warnings]).toEqual([[], ['writes/succeed: the step search changes no data']]);
});

it('warns if every write is redirected and its values never reach a table', SLOW, async () => {
  expect((await firstRun(scenarios.onlySession)).warnings).toEqual(['writes/succeed: each write is redirected']);
});

it('counts missing routes requested by the setup or by retries, in any seed', SLOW, async () => {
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

it("masks the secrets in a failed run's plan, which still replays", SLOW, async () => {
  const { plan, verdict, fingerprint, faultsFired } = await callFromEventLoop(() => runSeed(scenarios.secretCall, '1'));
  expect(JSON.stringify(plan)).not.toMatch(/opensesame|hocuspocus/);
  expect(new Set(plan.usualRoutes!['board']).size).toBe(2);
  expect(plan.faults).toContain(faultsFired[0]);
  const replayed = await callFromEventLoop(() => runSeed(scenarios.secretCall, '1', { plan }));
  expect(replayed).toMatchObject({ verdict, fingerprint, plan });
});

it("masks the secrets in a passing run's faults, in its report and in the debugger", SLOW, () =>
  callFromEventLoop(() => {
    const scenario = scenarios.secretCall;
    const fault = {
      kind: 'call-fault',
      nodes: [1],
      call: 'POST board/opensesame',
      action: 'delay',
      durationMicros: 1_000,
      at: 100_000,
    } as const;
    const plan = { ...runSeed(scenario, '1').plan, faults: [fault] };
    const report = runSeed(scenario, '1', { plan });
    expect(report).toMatchObject({ verdict: 'pass', affectedCalls: [{ position: 0 }] });
    expect(runSeed(scenario, '1', { plan: report.plan }).fingerprint).toBe(report.fingerprint);
    const timeline = new Timeline(scenario, '1', { plan });
    expect(JSON.stringify([report, timeline.plan, faultStatuses(timeline.worldAt(1))])).not.toContain('opensesame');
  }),
);
