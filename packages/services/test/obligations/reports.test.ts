/** Tests how obligations are derived from the counts in a report. */
import { MINUTE, NOTHING_TESTED, SECOND, type Scenario } from '@barksim/sim-core';
import { describe, expect, it, vi } from 'vitest';
import { finalCheckReads, findBlindChecks } from '../../src/obligations/final-check.ts';
import * as rules from '../../src/obligations/processes.ts';
import { listSteps, listWrites } from '../../src/obligations/steps.ts';
import { listTrials } from '../../src/obligations/trials.ts';

const LISTENING = { shop: { ports: ['80'] } };

/** Each node is in its own group. `requests` holds the outcomes, keyed by sender and receiver. */
function reportOf({ requests = {}, tested = {}, actions = 0, ...fields }: Record<string, any> = {}): any {
  const nodes = ['shop', 'client', 'test'].map((name) => [
    name,
    { [name]: { boots: 1, actions, requests: requests[name] ?? {} } },
  ]);
  return {
    seed: 'no-faults',
    plan: {},
    simulatedMicros: 10 * SECOND,
    events: 100,
    violations: [],
    inconclusive: [],
    processes: LISTENING,
    tested: { ...NOTHING_TESTED, nodes: Object.fromEntries(nodes), ...tested },
    ...fields,
  };
}

function gapsIn(obligations: readonly { missing: string | undefined }[]): string[] {
  return obligations.flatMap(({ missing }) => missing ?? []);
}

/** Matches a single gap that contains `text`, or no gaps if `text` is undefined. */
function gapWith(text: string | undefined): unknown[] {
  return text === undefined ? [] : [expect.stringContaining(text)];
}

describe('processes', () => {
  it.each([
    [{ client: { shop: { '5xx': 9, '3xx': 1 } } }, undefined],
    [{ client: { shop: { '4xx': 2 } } }, 'No request from client to shop succeeds (4xx: 2). shop listens on 80.'],
    [{ client: { shop: { '4xx': 2 } }, test: { shop: { '2xx': 1 } } }, undefined],
    [{ client: { shop: { '5xx': 2 } }, test: { shop: { '2xx': 1 } } }, '(5xx: 2)'],
    [{ client: { shop: { 'one-way': 1 } } }, '(one-way: 1)'],
    [{ client: { shop: { 'one-way': 1 } }, shop: { client: { 'one-way': 1 } } }, undefined],
    [{ client: { shpo: { 'unknown host': 1 } } }, '). The hosts are shop, client, test.'],
    [{ shop: { shop: { 'refused:81': 1 } } }, 'shop listens on 80. `localhost` is shop itself'],
    [{ test: { test: { 'refused:81': 1 } } }, 'its own port 81 are refused. `localhost` is the test itself'],
  ])('with the requests %j have the gap: %s', (requests, text) => {
    expect(gapsIn(rules.findFailedRequests(reportOf({ requests })))).toEqual(gapWith(text));
  });

  it("report a refused port without the test's output", () => {
    expect(rules.findFailedRequests(reportOf({ requests: { test: { shop: { 'refused:81': 23 } } } }))).toMatchObject([
      { missing: 'Connections from test to port 81 on shop are refused. shop listens on 80.', nodes: ['shop'] },
    ]);
  });

  it('have a gap for each refused port', () => {
    const report = reportOf({ requests: { client: { shop: { 'refused:81': 1, '5xx': 1 } } } });
    expect(
      rules
        .findFailedRequests(report)
        .map(({ subject }) => subject)
        .sort(),
    ).toEqual(['client to shop', 'client to shop:81']);
  });

  it.each([
    ['client', 3, {}, 'shop stops serving'],
    ['client', 2, {}, undefined],
    ['test', 1, {}, 'shop has exited.'],
    ['client', 3, LISTENING, undefined],
  ])('that serve %s twice, refuse it %i times and end as %j have the gap: %s', (sender, refusals, processes, text) => {
    const requests = { [sender]: { shop: { '2xx': 2, 'refused:80': refusals } } };
    expect(gapsIn(rules.findStoppedServers(reportOf({ requests, processes })))).toEqual(gapWith(text));
  });

  it.each([
    [{}, undefined],
    [{ exitCode: 2 }, 'client is still running, but has set its exit code to 2.'],
    [{ missingPort: 81 }, 'client never listened on port 81. client is not listening on any port.'],
    [{ waitsFor: 'shop:81' }, 'it waits for shop:81. shop listens on 80.'],
    [{ isLoading: true }, 'client never finishes starting'],
    [{ isLoading: true, ports: ['80'] }, undefined],
  ])('with the status %j have the gap: %s', (status, text) => {
    const report = reportOf({ processes: { ...LISTENING, client: { ports: [], ...status } } });
    expect(
      gapsIn([rules.findExitCodes, rules.findMissingPorts, rules.findUnstarted].flatMap((find) => find(report))),
    ).toEqual(gapWith(text));
  });

  it('count as idle if they have no actions or requests', () => {
    const { tested } = reportOf({ requests: { client: { shop: {} } } });
    expect(rules.findIdleGroups(tested).map(({ subject }) => subject)).toEqual(['shop', 'test']);
    expect(rules.findIdleGroups(reportOf({ actions: 1 }).tested)).toEqual([]);
  });

  const processes = { client: { ports: [], isLoading: false } };
  const violating = (property: string, node: string) => ({
    violations: [{ property, nodes: [node], atMicros: MINUTE }],
  });
  it.each([
    ['works and exits', { actions: 1 }, 'The rest of its code never runs'],
    ['only exits', {}, undefined],
    ['works forever', { actions: 1, processes }, undefined],
    ['crashes', violating('process/no-crash', 'client'), 'it would violate process/no-crash'],
    ['outlives its server', violating('process/no-crash', 'shop'), undefined],
    ['fires a watchdog', violating('in time', 'client'), undefined],
  ])('are checked with a longer run in which a client %s', (_what, later, text) => {
    const runAgain = vi.fn<() => any>(() => reportOf(later));
    const scenario = { build: () => ({}) } as unknown as Scenario;
    expect(gapsIn(rules.findUnfinished(reportOf({ processes }), runAgain, scenario))).toEqual(gapWith(text));
    const waiver = { ...scenario, disabledRules: ['process/finishes'] } as const;
    expect(rules.findUnfinished(reportOf({ processes }), () => expect.unreachable('a run'), waiver)).toEqual([]);
    expect(runAgain.mock.calls).toMatchObject([
      [{ untilMicros: 70 * SECOND, maxEvents: 10_600, plan: { skipsChecks: true } }],
    ]);
  });

  it.each([
    [1, 9, 'for its last 2 requests'],
    [1, 2, undefined],
    [7, 9, undefined],
  ])('have a broken route only if the errors persist: since %i, count %i', (sinceMicros, count, text) => {
    const broken = (errors: object) => reportOf({ processes: { shop: { brokenRoutes: { 'GET /': errors } } } });
    expect(
      gapsIn(rules.findBrokenRoutes(broken({ sinceMicros: 1, count: 2 }), () => broken({ sinceMicros, count }))),
    ).toEqual(gapWith(text));
  });
});

describe('a step', () => {
  const ROUTE = 'PUT shop/a';
  const responses = { [ROUTE]: { 401: 1, 'no reply': 1 } };

  it.each([
    [{}, undefined],
    [{ outcomes: { ok: 1, unknown: 1 } }, undefined],
    [{ outcomes: { skipped: 2 } }, 'never succeeds (skipped: 2).'],
    [{ effects: { sends: 0 } }, 'does nothing'],
    [{ failing: { [ROUTE]: { '': 1 } } }, 'never succeeds (status 401).'],
    [{ failing: { [ROUTE]: { denied: 1 } } }, 'The last response contained "denied".'],
    [{ failing: { [ROUTE]: { busy: 1 } }, stalled: { [ROUTE]: 1 } }, 'which never succeeds'],
    [{ stalled: { [ROUTE]: 1 } }, 'PUT shop/a keeps failing, even after a long wait'],
  ])('with %j has the gap: %s', (activity, text) => {
    const report = reportOf({ tested: { steps: { add: { outcomes: { ok: 1 }, responses, ...activity } } } });
    expect(gapsIn(listSteps(report, undefined, {} as Scenario))).toEqual(gapWith(text));
  });

  it("is not blamed for another step's unexplained error", () => {
    const afterCrash = { outcomes: { ok: 1, unknown: 1 }, errors: { refused: 1 } };
    const wrongPort = { ...afterCrash, unexplained: { 'refused by shop:81': 1 } };
    const report = reportOf({ inconclusive: ['steps/succeed'], tested: { steps: { afterCrash, wrongPort } } });
    expect(listSteps(report, undefined, {} as Scenario)).toMatchObject([
      { missing: undefined },
      { missing: expect.stringContaining('fails without any fault: refused by shop:81.'), nodes: [] },
    ]);
  });

  it.each([
    [{ effects: { changes: 1 } }, { db: 1 }, undefined],
    [{ succeeded: { [ROUTE]: 1 } }, { db: 1 }, 'No step changes any data in db. Add a step that writes.'],
    [{ responses, succeeded: { [ROUTE]: 1 } }, {}, undefined],
    [{ responses }, {}, 'No write succeeds. PUT shop/a gets status 401.'],
    [{}, {}, undefined],
  ])('with %j and the databases %j has the gap: %s', (add, databases, text) => {
    expect(gapsIn(listWrites(reportOf({ tested: { steps: { add, rest: {} }, databases } })))).toEqual(gapWith(text));
  });
});

describe('a final check', () => {
  const scenario = { drawWithoutFaults: () => ({ faultsEndMicros: 5 * SECOND }) } as unknown as Scenario;

  it.each([
    [0, 0, undefined],
    [1, 0, 'never read anything'],
    [1, 1, undefined],
  ])('with %i runs and %i reads has the gap: %s', (finalCheck, reads, text) => {
    expect(gapsIn(finalCheckReads({ checks: { finalCheck }, finalCheckReads: reads } as never))).toEqual(gapWith(text));
  });

  it.each([
    ['passes', 'PUT', {}, 1],
    ['passes despite a built-in finding', 'PUT', { violations: [{ title: 'process/no-crash' }] }, 1],
    ['fails', 'PUT', { violations: [{}] }, 0],
    ['hangs', 'PUT', { tested: { checks: { finalCheck: 0 } } }, 0],
    ['passes', 'GET', {}, 0],
  ])('gets a warning only if it misses lost writes: it %s after %s', (_what, method, wiped, warnings) => {
    const tested = { finalCheckReads: 1, steps: { use: { responses: { [`${method} shop/a`]: {} } } } };
    expect(findBlindChecks(scenario, reportOf({ tested }), () => reportOf(wiped))).toHaveLength(warnings);
  });

  it('runs after all other nodes are wiped at the end of the fault period', () => {
    const runAgain = vi.fn<(options: object) => any>(() => reportOf());
    findBlindChecks(scenario, reportOf({ tested: { finalCheckReads: 1 } }), runAgain);
    const faults = [{ kind: 'wipe-disk', nodes: [0, 1], at: 4_998_000, until: 4_999_000 }];
    expect(runAgain.mock.calls).toMatchObject([[{ plan: { faults }, untilMicros: 20 * SECOND, maxEvents: 1_000 }]]);
  });
});

const planned = { pairs: { 2: 1 }, faults: { 3: 1 } };
it.each([
  [{}, 'No `serialRuns` trials ran'],
  [{ planned, tried: 5 }, undefined],
  [{ planned, tried: 4 }, 'ran 4 of its 5 trials'],
  [{ planned, tried: 5, problems: { 'PUT /a': { late: 1, hidden: 1 } } }, 'did not test PUT /a: hidden; late.'],
  [{ withoutTrials: { 'nothing writes': 1 } }, 'did not compare any data: nothing writes.'],
])('the trials %j have the gap: %s', (serialRuns, text) => {
  expect(gapsIn(listTrials({ serialRuns } as never))).toEqual(gapWith(text));
});
