import { expect, it } from 'vitest';
import { keyOfFailure } from '@barksim/fuzzer';
import { CampaignReports } from '../../src/cli/campaign-reports/campaign-reports.ts';
import { EarlyReport } from '../../src/commands/fuzz/early-report.ts';
import { failuresByTitle } from '../../src/output/campaign-report.ts';
import {
  failedSeed,
  failureWith,
  gapOf,
  resultWith,
  take,
  terminalWith,
  testedWith,
} from '../support/made-up-results.ts';

const SCENARIO = { name: 'shop', bugs: [], expectedCoverage: ['crash', 'refund'] };
const FOUND = failedSeed('7', { failure: failureWith() });
const BROKEN = { seed: '3', message: 'no port\n  | its output' };
const UNDECIDED = [{ seed: '3', reasons: ['no budget'] }];
const MISMATCHES = [{ seed: '3', divergence: { summary: 'at event 2', suspects: [] } }];

function report(result: object, changes: object = {}, args: object = {}): { status: number; text: string } {
  const terminal = terminalWith();
  const campaign = { saved: [], files: new Map(), smallFiles: new Map(), commit: undefined, options: {}, workers: 2 };
  const reports = new CampaignReports(terminal, args as never);
  const status = reports.report(SCENARIO as never, { ...campaign, result: resultWith(result), ...changes });
  return { status, text: take(terminal.output).trimEnd() };
}

it.each([
  ['20 seeds, no failures', 0, {}, []],
  ['1 of 20 seeds failed', 1, { failures: [FOUND] }, ['failure paid']],
  ['fails even without faults', 1, { failures: [failedSeed('no-faults')] }, ['failure paid']],
  ['nondeterminism in 1 of 20 seeds', 3, { nondeterministic: MISMATCHES }, ['error nondeterminism']],
  ['stopped at seed 3, after 20 seeds', 3, { broken: BROKEN }, ['error harness error']],
  ['stopped at seed 3, after 20 seeds', 4, { broken: { ...BROKEN, isTimedOut: true } }, ['failure time limit']],
  ['20 seeds, inconclusive', 4, { undecided: UNDECIDED }, ['failure inconclusive']],
  ['20 seeds, inconclusive', 4, { gaps: [gapOf('runs')] }, ['failure runs']],
  ['not fully tested, even without faults', 4, { endedBy: 'first-run', gaps: [gapOf('runs')] }, ['failure runs']],
  ['incomplete after 20 seeds. Missing: pay', 4, { gaps: [gapOf('runs', { pending: 'pay' })] }, ['failure runs']],
  ['no seeds ran (interrupted)', 130, { endedBy: 'interrupted', seedsRun: 0 }, ['error interrupted']],
])('the verdict "%s" has status %i, and a matching JUnit report', (verdict, status, result, findings) => {
  const ended = report(result);
  expect([ended.status, ended.text.match(/^shop: .*/gm)]).toEqual([status, [`shop: ${verdict}`]]);
  const elements = report(result, {}, { reporter: ['junit'] }).text.matchAll(/<(\w+) type="(.*?)"/g);
  expect(Array.from(elements, ([, element, type]) => `${element} ${type}`)).toEqual(findings);
});

it.each([
  [{}, 1],
  [{ undecided: UNDECIDED }, 1],
  [{ broken: BROKEN }, 3],
])('with an unfixed saved failure, a campaign with %j exits with status %i', (result, status) => {
  const saved = [
    { file: 'a.json' },
    { file: 'similar.json', savedFile: 'b.json', isSimilar: true, failure: failureWith() },
  ];
  const text = expect.stringMatching(
    /replay similar\.json\n\nSaved failures: 1 of 2 failed\n.*  a run similar to b\.json\n.* replay b\.json$/s,
  );
  expect(report(result, { saved })).toEqual({ status, text });
});

it('--details prints the tables in as many columns as fit', () => {
  const tally = { drawn: 1_000, fired: 20, mattered: 3 };
  const faults = { crash: tally, partition: tally, pause: tally };
  const coverage = {
    'fault/crash': 20,
    'effect/crash': 3,
    'ignored/votes': 1,
    'a customer pays for an order twice': 1_500,
    retry: 7,
  };
  const changes = { options: { onlyHarm: true }, commit: { hash: '0123456789abc', isDirty: true } };
  expect(report({ faults, coverage, verifiedSeeds: 2 }, changes, { details: true }).text).toMatchInlineSnapshot(`
    "shop: 20 seeds, no failures
      5,000 events, 60.0s of virtual time
      in 2.0s with 2 workers
      at commit 0123456789 with uncommitted changes
      combined fingerprint of all seeds: cafe
      only user-visible harm was checked; ignored invariant violations: votes
      each seed ran twice, and 2 also ran with mutation checks and in a separate process

    Tested
      0 nodes, 0 checks, 20 faults

      node  boots  requests

    Faults (number of runs)
                 chosen  fired  had effect         chosen  fired  had effect
      crash       1,000     20           3  pause   1,000     20           3
      partition   1,000     20           3

    Coverage (across all runs)
      a customer pays for an order twice  1,500  retry  7
      ignored/votes                           1

    Not covered: refund"
  `);
});

it('shows the first failure in full, and three seeds for each finding', () => {
  const failure = failureWith({ options: { strict: true, bug: null } }, { seen: 'code 3\na long diff' });
  const exits = failedSeed('2', { property: 'no-crash', title: 'no-crash: exits', failure });
  const failures = [exits, FOUND, ...['8', '9', '10'].map((seed) => failedSeed(seed))];
  const files = new Map([[keyOfFailure(FOUND), 'a.json']]);
  const smallFiles = new Map([[keyOfFailure(FOUND), 'a.small.json']]);
  expect(report({ failures }, { files, smallFiles }).text).toMatchInlineSnapshot(`
    "Violated: paid
      expected  once
      seen      twice
      at        event 100, at 0.000001s of virtual time
      run       shop, seed 7, fingerprint f00d

    Replay: barksim replay a.small.json

    shop: 5 of 20 seeds failed
      5,000 events, 60.0s of virtual time
      in 2.0s with 2 workers

    paid: 4 seeds
      seed 7  event 100  a.json
      seed 8  event 100
      seed 9  event 100
      and 1 more seed
      Replay: barksim replay a.small.json

    no-crash: exits, 1 seed
      code 3
      seed 2  event 100
      Replay: barksim run shop --seed 2

    If you can live with a finding, accept it in the scenario: rules: { accept: { 'title': 'reason' } }

    To reproduce on another machine:
      barksim run shop --seed 7
      barksim run shop --seed 2 --strict"
  `);
});

it('says how to reproduce whatever kept the campaign from passing', () => {
  const result = { endedBy: 'first-run', broken: BROKEN, gaps: [gapOf('runs')], undecided: UNDECIDED };
  expect(report(result).text).toMatchInlineSnapshot(`
    "Harness error: seed 3 could not run, so the campaign stopped
      no port
      | its output
      Reproduce: barksim run shop --seed 3

    Not tested: runs
      It never happens.
      If this is intended, add rules: { disable: ["runs"] }

    Reproduce: barksim run shop --seed no-faults

    shop: not fully tested, even without faults
      5,000 events, 60.0s of virtual time
      in 2.0s with 2 workers

    Tested (use --details for more)
      0 nodes, 0 checks, 0 faults

    Inconclusive: 1 seed
      seed 3: no budget"
  `);
});

it.each([
  ['first-run', false, 0],
  ['first-run', true, 2],
  ['seeds', false, 2],
])('after a gap, a campaign ended by %s with details %s repeats the error %i times', (endedBy, details, count) => {
  const tested = testedWith({ steps: { pay: { errors: { ECONNREFUSED: 8 } } } });
  const undecided = [{ seed: 'no-faults', reasons: ['ECONNREFUSED'] }];
  const { status, text } = report({ endedBy, gaps: [gapOf('runs')], tested, undecided }, {}, { details });
  expect([status, text.split('ECONNREFUSED').length - 1]).toEqual([4, count]);
});

it('lists harm first, then checks, then built-in rules by severity', () => {
  const failures = [
    failedSeed('1', { title: 'hangs', severity: 'hang' }),
    failedSeed('2', { title: 'exits', severity: 'crash' }),
    failedSeed('3'),
    failedSeed('4', { title: 'lost', failure: failureWith({}, { harm: 'loss' }) }),
  ];
  const titles = failuresByTitle(resultWith({ failures })).map(([{ title }]) => title);
  expect(titles).toEqual(['lost', 'paid', 'exits', 'hangs']);
});

it('a different failure found while searching for harm is not reported as harm', () => {
  const harm = { rule: 'votes', seed: '7', runs: 5, found: { failure: failureWith({}, {}) } };
  expect(report({}, { harm }).text).toContain('This leads to another failure.');
});

it.each([
  [{ problem: 'too slow\ndetails' }, 'stopped after 5 runs. The rule is still broken.\ntoo slow\n\n'],
  [{ found: { failure: failureWith({}, { harm: 'loss' }) } }, 'Replay: barksim fuzz shop --seeds 7..7 --strict\n'],
])('the search for harm appears in both the text and JSON reports (%#)', (search, text) => {
  const changes = { harm: { rule: 'votes', seed: '7', runs: 5, ...search }, options: { strict: true } };
  expect(report({}, changes).text).toContain(text);
  expect(JSON.parse(report({}, changes, { json: true }).text)).toMatchObject({
    harmSearch: { rule: 'votes', runs: 5, found: 'found' in search ? { harm: 'loss' } : null },
    eventsPerSecond: 2_500,
  });
});

it('the early report lists the first seed and file for each finding', () => {
  const early = new EarlyReport(terminalWith(), 'shop', {});
  for (const seed of ['7', '8']) {
    early.addViolation({ seed, title: 'paid', seen: 'twice\na long diff', isStrict: true } as never);
    early.addFile('paid', `${seed}.json`);
  }
  early.update({ seedsRun: 9 } as never);
  expect(early.summarize()).toMatchInlineSnapshot(`
    "shop: 1 finding in 9 seeds (interrupted)
    Seed 7 fails: paid
      twice
      barksim run shop --seed 7 --strict
    Saved: 7.json
      To shrink it: barksim shrink 7.json"
  `);
});
