/** Tests how the calls seen in a survey are turned into trial plans. */
import { SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import {
  chooseFaults,
  chooseHolds,
  choosePairs,
  choosePowerLosses,
  groupPairs,
  type Trial,
} from '../../src/serial-runs/choose-trials.ts';
import { callsBetween, mayWrite, planOf } from '../../src/serial-runs/run-script.ts';
import { sidesOf } from '../../src/serial-runs/script.ts';
import { TrialSearch } from '../../src/serial-runs/trial-search.ts';

const call = (kind: string, fields: object = {}): any => ({
  kind,
  nodes: [0],
  medium: 'stream',
  occurrence: 1,
  ...fields,
});

/** Each request belongs to a separate step. */
function surveyOf(requests: readonly Record<string, unknown>[], fields: object = {}): any {
  const candidates = requests.map(({ route = 'PUT /a', ...request }, number) => ({
    example: { route, index: 0, step: { number } },
    writes: true,
    values: ['http://shop'],
    tables: [],
    ...request,
  }));
  return { candidates, usesReads: false, needs: () => false, areApart: () => true, prefixOf: () => [], ...fields };
}

const stepsOf = ({ examples }: Trial): string => examples.map(({ step }) => step.number).join('+');

describe('pairs', () => {
  const first = { values: ['http://shop', 'id1'], tables: ['a'] };
  const read = { route: 'GET /a', writes: false };

  it.each([
    ['the same request', first, {}, { 0: 0 }],
    ['other values', { values: ['http://shop', 'id2'] }, {}, { 0: 0, '0+1': 1 }],
    ['a route with the same id and table', { ...first, route: 'PUT /b' }, {}, { 0: 0, 1: 0, '0+1': 2 }],
    ['a route with the same table', { tables: ['a'], route: 'PUT /b' }, {}, { 0: 0, 1: 0, '0+1': 3 }],
    ['an unrelated route', { route: 'PUT /b' }, {}, { 0: 0, 1: 0, '0+1': 4 }],
    ['a route that needs it', { route: 'PUT /b' }, { needs: () => true }, { 0: 0, 1: 0 }],
    ['a read', read, {}, { 0: 0 }],
    ['a read that shows the data', read, { usesReads: true }, { 0: 0, '0+1': 4 }],
  ])('of a write and %s are ranked by what they share', (_what, second, fields, ranks) => {
    const pairs = choosePairs(surveyOf([first, second], fields));
    expect(Object.fromEntries(pairs.map((pair) => [stepsOf(pair), pair.rank]))).toEqual(ranks);
  });

  it.each([
    [{}, ['0', '1', '2', '0+1 0+2', '1+2']],
    [{ areApart: () => false }, ['0', '1', '2', '0+1', '0+2', '1+2']],
    [{ usesReads: true }, ['0', '1', '2', '0+1', '0+2', '1+2']],
  ])('share runs only if they have the same first request and touch different tables: %o', (fields, groups) => {
    const survey = surveyOf(
      ['PUT /a', 'PUT /b', 'PUT /c'].map((route) => ({ route })),
      fields,
    );
    expect(groupPairs(survey, choosePairs(survey)).map((group) => group.map(stepsOf).join(' '))).toEqual(groups);
  });

  it.each([1, 2])("run alone if step %i needs a setup step that touches the other pair's data", (needing) => {
    const setup = { number: -1 };
    const survey = surveyOf([{ route: 'PUT /a' }, { route: 'PUT /b' }, { route: 'PUT /c' }], {
      prefixOf: (examples: Trial['examples']) => (examples[1]!.step.number === needing ? [setup] : []),
      areApart: (...steps: object[]) => !steps.includes(setup),
    });
    expect(groupPairs(survey, choosePairs(survey)).filter((group) => group.length > 1)).toEqual([]);
  });
});

it.each([
  ['delay-reply GET', [call('GET', { isRead: true })]],
  ['delay SET, delay-reply GET', [call('GET', { isRead: true }), call('SET')]],
  ['delay UPDATE', [call('SELECT', { isRead: true }), call('UPDATE', { isCommit: true })]],
  ['delay a, delay b, delay c, delay e, delay f, delay g', 'abcdefg'.split('').map((kind) => call(kind))],
])('a race pauses its first request with: %s', (holds, calls) => {
  expect(
    chooseHolds(calls)
      .map(([{ kind }, action]) => `${action} ${kind}`)
      .join(', '),
  ).toBe(holds);
});

it('targets each write with the faults that can interrupt it, starting with failures after an effect', () => {
  const calls = [
    call('INSERT', { isCommit: false }),
    call('COMMIT', { isCommit: true }),
    call('write', { medium: 'file', occurrence: 2 }),
    call('write', { medium: 'file', occurrence: 3 }),
  ];
  const trials = chooseFaults(surveyOf([{ calls }, { calls }]));
  expect(
    trials.map(({ fault, rank }: any) => [fault.action, fault.call, rank, fault.durationMicros ?? 0].join(' ')),
  ).toEqual([
    'fail INSERT 3 0',
    'fail COMMIT 3 0',
    'lose-reply COMMIT 3 0',
    'kill COMMIT 3 500000',
    'fail write 0 0',
    'kill write 3 500000',
  ]);
});

it.each([
  ['file', true, 2],
  ['file', false, 0],
  ['stream', true, 0],
])('a write to a %s (shown by reads: %s) gets %i power losses', (medium, usesReads, count) => {
  const survey = surveyOf([{ calls: [call('write', { medium })] }], { usesReads });
  expect(choosePowerLosses(survey, 'subset')).toHaveLength(count);
});

it.each([
  ['SET', undefined, true],
  ['SET', false, false],
  ['COMMIT', true, true],
  ['PREPARE', undefined, false],
])('the call %s with isCommit %s may write: %s', (kind, isCommit, writes) => {
  expect(mayWrite(call(kind, { isCommit }))).toBe(writes);
});

it('calls are numbered per kind, from the start of a time range', () => {
  const calls = ['a', 'a', 'b', 'a', 'a'].map((kind, atMicros) => call(kind, { atMicros }));
  expect(callsBetween({ calls } as never, 1, 4).map(({ kind, occurrence }) => kind + occurrence)).toEqual([
    'a1',
    'b1',
    'a2',
  ]);
});

it.each([
  [
    [1, 0],
    [[1], [0]],
  ],
  [
    [0, 1, 2],
    [[0], [1, 2]],
  ],
  [
    [2, 1, 0],
    [[2, 1], [0]],
  ],
])('the order %j has the sides %j', (order, sides) => {
  expect(sidesOf(order)).toEqual(sides);
});

it.each([
  [0, { kind: 'call-fault' }, { kind: 'call-fault', at: 9_999_999, until: 14 * SECOND }],
  [0, { kind: 'crash' }, { kind: 'crash', at: 10_000_201, until: 10_500_201 }],
  [1, undefined, { kind: 'start-date', at: 0, dateMillis: Date.parse('2030-01-02T01:01:01.001Z') }],
])('the plan of variant %i with the trial fault %j has the fault %j', (variant, trialFault, fault) => {
  const stage: any = { base: {}, startDateMillis: Date.parse('2030-01-01') };
  const earlier: any = { startMicros: 10 * SECOND, firstMicros: 200 };
  const plan = planOf(stage, { variant, sending: { waitMicros: 3 * SECOND } } as never, earlier, trialFault as never);
  expect([plan.faults, plan.faultsEndMicros]).toEqual([[fault], 16 * SECOND]);
});

it.each([
  ['counts if no run has a remark', [], [], true],
  ['counts if its report has the remarks of all runs', ['slow'], ['slow', 'leak'], true],
  ['does not count if only a serial run has a remark', ['slow'], [], false],
  ['does not count if its report lacks one of the remarks', ['slow', 'leak'], ['slow'], false],
])('a shared race %s', (_claim, serial, race, counts) => {
  const tester = { program: { start: ({ probe }: any, result: object) => probe.watchScript(result) } };
  const run = (scenario: any, { script: { sending } }: any): object => {
    const replies = sending.order.map((example: number) => ({ example, isAccepted: true }));
    scenario.build().nodes[0].program.start({ probe: {} }, { replies, state: { nodes: {}, unreadable: {} } });
    const remarks = (sending.mode === 'race' ? race : serial).map((title) => ({ title }));
    return { verdict: 'pass', violations: [], remarks };
  };
  const stage: any = { scenario: { build: () => ({ nodes: [tester] }) }, services: [], run, base: {} };
  const search = new TrialSearch(stage, { examples: [{}, {}, {}] } as never, { generated: [], times: [] });
  expect(search.raceTogether() !== undefined).toBe(counts);
});
