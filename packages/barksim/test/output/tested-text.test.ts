import { expect, it } from 'vitest';
import {
  describeFailed,
  describeFirstRun,
  describeGaps,
  describeIncomplete,
  describeMissingTrials,
  describeSerialRuns,
  describeMissingRoutes,
  describeTested,
} from '../../src/output/tested-text.ts';
import { failedSeed, gapOf, resultWith, terminalWith, testedWith } from '../support/made-up-results.ts';

const terminal = terminalWith();
const planned = { pairs: { 6: 1 }, faults: { 3: 1 } };
const TRIALS = gapOf('trials/run', { pending: '5 trials' });
const CRASH = gapOf('faults/fire', { pending: 'a crash' });

it.each([
  ['all have run', 9, {}, ''],
  ['no gap names them', 4, { gaps: [CRASH] }, '; 5 of 9 trials did not run'],
  ['the verdict names them', 4, { gaps: [TRIALS] }, ''],
  ['the verdict has no room for them', 4, { gaps: [CRASH, CRASH, CRASH, TRIALS] }, '; 5 of 9 trials did not run'],
  ['the verdict is a violation', 4, { gaps: [TRIALS], failures: [failedSeed('1')] }, '; 5 of 9 trials did not run'],
])('missing trials are mentioned at most once if %s', (_when, tried, changes, text) => {
  const tested = testedWith({ serialRuns: { planned, tried } });
  expect(describeMissingTrials(resultWith({ tested, ...changes }))).toBe(text);
});

it('deferred trials are counted, with a hint on how to run them', () => {
  const tested = testedWith({ serialRuns: { planned, tried: 7 }, deferredSeeds: 2 });
  expect(describeMissingTrials(resultWith({ tested }))).toBe('; 2 of 9 trials left for the nightly run');
  expect(describeSerialRuns(terminal, tested)).toContain('--time 30m');
});

it.each([
  [3, ''],
  [5, ' and 2 more'],
])('an incomplete campaign lists three of its %i gaps', (length, more) => {
  const result = resultWith({ gaps: Array.from({ length }, () => CRASH) });
  expect(describeIncomplete(result)).toBe(`incomplete after 20 seeds. Missing: a crash, a crash, a crash${more}`);
});

it.each([
  [['1', '1', '2'], 20, '2 of 20 seeds failed'],
  [['trial-1', '2'], 20, '1 of 9 trials and 1 of 20 seeds failed'],
  [['trial-1'], 0, '1 of 9 trials failed'],
])('trials and seeds are counted separately in %j', (seeds, seedsRun, text) => {
  const result = resultWith({ seedsRun, tested: testedWith({ serialRuns: { tried: 9 } }) });
  const failures = seeds.map((seed) => failedSeed(seed));
  expect(describeFailed(result, failures)).toBe(text);
});

it.each([
  ['fails even without faults', { failures: [failedSeed('no-faults')] }],
  ['not fully tested, even with only the faults that the scenario always injects', { faults: { crash: {} } }],
  ['not fully tested, even with only the faults that the scenario always injects', { coverage: { 'network/lost': 1 } }],
])('a first run %s', (text, changes) => expect(describeFirstRun(resultWith(changes))).toBe(text));

it('a passing report lists all its caveats', () => {
  const tested = testedWith({ checks: { paid: 3, sent: 1, idle: 0 }, unexercised: { 'POST /refund': 1 } });
  const coverage = {
    'fault/crash': 2,
    'effect/crash': 1,
    'fault/pause': 3,
    'recovered/12s/paid': 1,
    'recovered/4s/paid': 2,
    'other/4s/paid': 1,
    'refused/fs.watch': 1,
    'unreached-timer/jobs.ts:7': 1,
    'allowed-error/exits': 2,
  };
  expect(describeTested(terminal, { tested, coverage, waivers: ['checks/run'] }, false)).toMatchInlineSnapshot(`
    "Tested (use --details for more)
      0 nodes, 2 checks, 5 faults; faults that had no effect: pause
      waived: checks/run
      checks that never ran: idle
      slow, but not stuck: 'paid' passed late in 3 runs, up to 12 s after the faults
      not simulated and therefore refused: fs.watch
      timers whose delays are too long to test during an outage: jobs.ts:7
      routes that were never exercised: POST /refund
      allowed by onError or after a disk error, 2 times: a process exits"
  `);
});

it('the tables list up to five nodes per group, and sum up larger groups', () => {
  const idle = { boots: 1, operations: {}, requests: {} };
  const group = (name: string, length: number): object =>
    Object.fromEntries(Array.from({ length }, (_, at) => [`${name}${12 - at}`, idle]));
  const shop = { boots: 10, operations: { read: { ok: 2 } }, requests: { bank: { 200: 4 } } };
  const nodes = { shop: { shop }, db: group('db', 5), client: group('c', 6) };
  const tested = testedWith({ nodes, checks: { paid: 1_200 }, steps: { pay: { outcomes: { ok: 3, unknown: 1 } } } });
  expect(describeTested(terminal, { tested, coverage: {} }, true)).toMatchInlineSnapshot(`
    "Tested
      12 nodes, 1 check, 0 faults

      node        boots  requests
      shop           10  to bank (200: 4)
                         operations (ok: 2)
      db8             1
      db9             1
      db10            1
      db11            1
      db12            1
      6 × client      6

      step  outcomes
      pay   ok: 3, unknown: 1

      check  times
      paid   1,200"
  `);
});

it('serial runs report what they compared and what they cannot detect', () => {
  const describe = (serialRuns: object): string => describeSerialRuns(terminal, testedWith({ serialRuns }));
  const generated = { 'a.id': 1, 'b.id': 1, 'c.id': 1, 'a.hash': 1, 'b.hash': 1 };
  expect(describe({})).toBe('');
  expect(describe({ planned, compared: { pairs: 5, faults: 2 } })).toMatchInlineSnapshot(`
    "Trials compared with serial runs
      5 of 6 pairs of requests, 2 of 3 faults"
  `);
  expect(describe({ planned: { ...planned, faults: { 0: 1 } }, dependent: 2, generated })).toMatchInlineSnapshot(`
      "Trials compared with serial runs
        0 of 6 pairs of requests
        2 pairs cannot overlap, because one request needs the reply to the other
        to also compare interrupted requests, put \`call-fault\` in \`faults\` and add a request that writes
          to another node or a file
        generated fields (vary by run, so lost updates can be missed): a.hash, b.hash, id in 3 places"
    `);
});

it.each([
  ['options', ['  If this is intended, add --disable "faults/fire"']],
  ['preset', []],
] as const)('a gap only gives advice that works without a scenario file: %s', (configuredBy, advice) => {
  expect(
    describeGaps({ ...terminal, configuredBy }, [CRASH])
      .split('\n')
      .slice(2),
  ).toEqual(advice);
});

it("a gap shows its nodes' output and the rule to disable", () => {
  const silent = gapOf('process/takes-part', { subject: 'shop', output: { shop: ['no port'] } });
  expect(describeGaps(terminal, [CRASH, silent])).toMatchInlineSnapshot(`
    "Not tested yet: faults/fire
      It never happens.
      If this is intended, add rules: { disable: ["faults/fire"] }

    Not tested: process/takes-part
      It never happens.
      Last output from shop:
        no port
      If this is intended, add rules: { disable: ["process/takes-part:shop"] }"
  `);
});

it('lists a route that only returned 404 or 405, unless it is waived', () => {
  const routes = { 'GET a/ntoes': 0, 'GET a/*': 1, 'GET a/bob': 0 };
  expect(describeMissingRoutes(testedWith({ routes }), ['steps/succeed:GET a/bob'])).toEqual([
    'routes that only returned 404 or 405 and may be misspelled: GET a/ntoes',
  ]);
});
