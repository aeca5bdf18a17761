/** Tests the text output for single runs and exhaustive searches. */
import { describe, expect, it } from 'vitest';
import { describeSearch } from '../../src/commands/explore/search-text.ts';
import { describeCodeCoverage } from '../../src/output/code-coverage.ts';
import { describeDivergence } from '../../src/output/divergence-text.ts';
import { describeCredentials } from '../../src/output/out-directory.ts';
import { describeRun } from '../../src/output/run-text.ts';
import { failureWith, gapOf, resultWith, terminalWith } from '../support/made-up-results.ts';

const terminal = terminalWith();

describe('a run without a violation', () => {
  const textOf = (changes: object, gaps: string[] = []): string => {
    const report = { ...resultWith(), seed: '7', inconclusive: [], plan: {}, ...changes } as never;
    return describeRun(terminal, { report, gaps: gaps.map((rule) => gapOf(rule)), wallMillis: 30 }, false);
  };

  it('is inconclusive with undecided checks and gaps', () => {
    expect(textOf({ bug: 'R1', strict: true, inconclusive: ['no budget'] }, ['checks/run'])).toMatchInlineSnapshot(`
      "Inconclusive  shop, seed 7, bug R1 planted
      No property was violated, but some checks could not be decided:
        no budget

        5,000 events in 60.000000s of virtual time, 30ms of wall-clock time
        fingerprint cafe (strict)

      Not tested: checks/run
        It never happens.
        If this is intended, add rules: { disable: ["checks/run"] }

      Tested (use --details for more)
        0 nodes, 0 checks, 0 faults"
    `);
  });

  it.each([
    ['serial', 'compared nothing; run `fuzz` to see why'],
    ['fault', 'sends POST /b with a fault'],
    ['pair', 'sends POST /b and POST /a concurrently'],
  ])('says what a %s trial does', (mode, text) => {
    const sending = { mode, examples: [{ route: 'POST /a' }, { route: 'POST /b' }], order: [1, 0] };
    expect(textOf({ plan: { script: { sending } } }).split('\n', 2)).toEqual([
      'Pass  shop, seed 7',
      `  the trial ${text}`,
    ]);
  });
});

describe('a divergence', () => {
  const timer = { i: 3, atMicros: 30, kind: 'timer', node: 'db', type: 'tick' };
  const atStart = {
    summary: 'two runs differ',
    between: ['one run', 'another'],
    eventIndex: 0,
    common: [],
    first: { effects: [], ending: 'a pass' },
    second: { effects: [], ending: 'a pass' },
    differences: [],
    suspects: [],
    nodeNames: ['db'],
  };
  const textOf = (changes: object): string =>
    describeDivergence({ ...terminal, width: 60 }, { ...atStart, ...changes } as never, 'The cause.');

  it('can occur at startup', () =>
    expect(textOf({})).toMatchInlineSnapshot(`
    "Nondeterminism: two runs differ.

    One run
      start: all nodes boot
    Another
      start: all nodes boot

    The cause."
  `));

  it('shows the event, its cause, and where long values differ', () => {
    const differences = [
      { part: 'state', path: 'log', first: `${'='.repeat(50)}a`, second: '='.repeat(50) + 'b'.repeat(50) },
      { part: 'messages', path: '', first: 'ping' },
      { part: 'random streams' },
    ];
    const cause = { index: 2, atMicros: 20, how: 'set it', header: { ...timer, i: 2, atMicros: 20 } };
    const first = { header: timer, effects: [], cause, ending: 'a pass' };
    const event = { eventIndex: 3, first, node: { name: 'db', program: 'store' }, stateBefore: [1] };
    expect(textOf({ ...event, differences, suspects: ['db.ts:4'], second: { ending: 'an error' } }))
      .toMatchInlineSnapshot(`
      "Nondeterminism: two runs differ.

      Look at:
        db.ts:4

      One run
        #3  0.000030s  db  timer tick
          event 2 at 0.000020s set it:  #2  0.000020s  db  timer tick
      Another
        (the run has ended)
        the first run ended with a pass
        the second run ended with an error

      The state of db (store) before the event
        [ 1 ]

      Differences
        state: log
          first   '...====================a'
          second  '...====================bbbbbbbbbbbbbbbbbbbbbbb…
        messages
          first   'ping'
          second  (nothing)
        random streams: the handler drew a different number of random numbers

      The cause."
    `);
  });
});

describe('a search', () => {
  const bounds = { messages: 2, timers: 1, crashes: 1, duplicates: 0, operations: 3 };
  const textOf = (changes: object, bug?: string): string =>
    describeSearch(
      terminal,
      { name: 'shop' } as never,
      bug,
      { states: 900, depth: 5, bounds, ignored: [], ...changes } as never,
      2_000,
    );

  it('says what it proved if it is complete', () => {
    expect(textOf({ end: 'complete', undecidedStates: 0 })).toMatchInlineSnapshot(`
      "shop: all 900 states pass
        bounds: 2 messages in flight, 1 timer, 1 crash; no run exceeds them
        the end-of-run checks can still be satisfied from every state
        states were compared in full, so hash collisions cannot hide a bug
        900 states, up to 5 events, in 2.0s: 450 states/s"
    `);
  });

  it('says what it left out if it is incomplete', () => {
    const limits = {
      undecidedStates: 4,
      ignored: ['progress()'],
      stopsClocks: true,
      isSymmetric: true,
      hasOperations: true,
    };
    expect(textOf({ end: 'limit', ...limits, bounds: { ...bounds, crashes: 2, duplicates: 1 } }, 'R1'))
      .toMatchInlineSnapshot(`
        "shop with bug R1 planted: no violation in 900 states, but the search stopped at the --states limit
          bounds: 2 messages in flight, 1 timer, 2 crashes, 1 duplicate, 3 operations
          the search ignored progress(), which only \`fuzz\` tests
          from 4 states, the search found no path to passing the end-of-run checks
          clocks were frozen, so runs in which time passes were not searched
          states that differ only by swapping interchangeable nodes count as one
          states were compared in full, so hash collisions cannot hide a bug
          900 states, up to 5 events, in 2.0s: 450 states/s"
      `);
  });
});

it.each([
  [false, /a\.ts:19 +catch\n {2}and 2 more; use --details to see them$/],
  [true, /a\.ts:21 +catch$/],
])('code coverage lists more than 20 handlers only on request: %s', (showsAll, end) => {
  const unreachedHandlers = Array.from({ length: 22 }, (_, line) => ({ file: 'a.ts', line, kind: 'catch' }));
  const report = { file: 'a.lcov', sourceFiles: 1, lines: 9, reachedLines: 5, handlers: 30, unreachedHandlers };
  expect(describeCodeCoverage(terminal, report, showsAll)).toMatch(end);
});

it.each([
  [
    { withheldRecordings: ['db'] },
    'a.json can only be replayed where the servers are installed. Their replies were not saved, because db sent',
  ],
  [{ recordingsWithCredentials: ['db', 'cache'] }, 'a.json contains a credential that db or cache sent'],
])('a failure with %j triggers a warning', (changes, text) => {
  expect(describeCredentials(failureWith(changes), 'a.json')).toContain(text);
});
