/** The obligations that a campaign must meet before it may pass. */
import {
  NOTHING_TESTED,
  type DeclaredFaults,
  type Fault,
  type NodeActivity,
  type Obligation,
  type Scenario,
} from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { checkObligations, exposedValues, someCheck } from '../src/obligations/checks.ts';
import { judgeBlindChecks } from '../src/obligations/extra-runs.ts';
import { faultObligations } from '../src/obligations/faults.ts';
import { operationObligations } from '../src/obligations/operations.ts';

const CRASH: Fault = { kind: 'crash', nodes: [0], at: 0 };
const CALL: Fault = { kind: 'call-fault', nodes: [0], call: 'GET /', action: 'fail', at: 0 };

const gapsIn = (obligations: Obligation[]): string[] => obligations.flatMap(({ missing }) => missing ?? []);
const only = (gap: string | null): unknown[] => (gap === null ? [] : [expect.stringContaining(gap)]);

it.each<[Partial<DeclaredFaults>, string[], string[], string | null]>([
  [{}, [], [], null],
  [{}, ['crash'], [], 'No fault started (crash)'],
  [{ isDrawn: true }, [], [], 'No seed injected a fault'],
  [{ isDrawn: true }, ['crash', 'loss'], ['fault/loss'], 'No fault had any effect (crash, loss)'],
  [{ isDrawn: true }, ['crash', 'loss'], ['effect/loss'], null],
  [{ kinds: ['loss'] }, ['crash'], [], "No seed injected a 'loss' fault"],
  [{ kinds: ['loss'] }, ['loss'], [], "No 'loss' fault started"],
  [{ kinds: ['loss'] }, ['loss'], ['fault/loss'], "No 'loss' fault had an effect"],
  [{ kinds: ['loss'] }, ['loss'], ['effect/loss'], null],
  [{ written: [CRASH] }, ['crash'], [], 'never started'],
  [{ written: [CRASH] }, ['crash'], ['faults[0]/idle'], 'Schedule it for a time when its nodes are busy'],
  [{ written: [CALL] }, [], ['faults[0]/idle'], 'did not make the call that call-fault #1 targets often enough'],
  [{ written: [CRASH] }, ['crash'], ['faults[0]/idle', 'faults[0]/effective'], null],
  [{ roles: ['leader'] }, [], [], null],
  [{ roles: ['leader'] }, [], ['unplayed-role/leader'], "No node had the role 'leader'"],
  [{ roles: ['leader'] }, [], ['unplayed-role/leader', 'role/leader'], null],
  [{ roles: ['leader'], isDrawn: true }, ['loss'], ['effect/loss'], "No fault targeted the role 'leader'"],
])('the faults %j, with %j drawn and %j covered, leave the gap: %s', (declared, drawn, covered, gap) => {
  const coverage = Object.fromEntries(covered.map((name) => [name, 1]));
  expect(
    gapsIn(faultObligations({ isDrawn: false, kinds: [], written: [], roles: [], ...declared }, coverage, drawn)),
  ).toEqual(only(gap));
});

it.each<[NodeActivity['operations'], string | null]>([
  [{}, 'did not start any operations'],
  [{ get: { failed: 2 }, put: { unknown: 3 } }, 'succeeded (unknown: 3, failed: 2)'],
  [{ get: { ok: 1 }, put: { unknown: 3 } }, "No 'put' operation returned a result"],
  [{ get: { ok: 1 }, cas: { failed: 1 } }, "No 'cas' operation returned a result"],
  [{ get: { ok: 1 }, cas: { ok: 1, failed: 1 } }, null],
])('the operations %j leave the gap: %s', (operations, gap) => {
  const nodes = { client: { client1: { boots: 1, operations, requests: {} } } };
  expect(gapsIn(operationObligations({ ...NOTHING_TESTED, nodes }, true))).toEqual(only(gap));
});

it('a refusal counts as a result if the clients declare no data type', () => {
  const nodes = { client: { client1: { boots: 1, operations: { get: { ok: 5 }, put: { failed: 5 } }, requests: {} } } };
  expect(gapsIn(operationObligations({ ...NOTHING_TESTED, nodes }, false))).toEqual([]);
});

it.each([
  [{ checks: { sum: 1 } }, null],
  [{ checks: { sum: 0 }, skipped: { sum: 1 } }, null],
  [{ checks: { sum: 0 } }, 'No node recorded an operation'],
  [{ checks: { 'trigger on sends:vote': 0 } }, 'The trigger on sends:vote never fired'],
])('the counts %j leave the gap: %s', (counts, gap) => {
  expect(gapsIn(checkObligations({ ...NOTHING_TESTED, ...counts }))).toEqual(only(gap));
});

it.each([
  [{ 'trigger on a': 1 }, 'has no check'],
  [{ 'trigger on a': 1, sum: 1 }, null],
])('a scenario with no listed checks that ran %j leaves the gap: %s', (checks, gap) => {
  expect(gapsIn([someCheck({ hasChecks: false } as Scenario, { ...NOTHING_TESTED, checks })])).toEqual(only(gap));
});

it('a value that a check reads must be exposed in some run', () => {
  expect(gapsIn(exposedValues({ 'unexposed/late': 1, 'exposed/late': 1, 'unexposed/typo': 1 }))).toEqual(
    only('exposed.typo'),
  );
});

it.each([
  [{}, { remarks: [{ kind: 'warning' }], gaps: [] }],
  [{ failOnWarnings: true }, { remarks: [], gaps: [{ text: 'Nothing can fail.' }] }],
  [
    { failOnWarnings: true, accept: { 'blind: sum': 'known' } },
    { remarks: [{ kind: 'accepted' }], gaps: [] },
  ],
])('with %j, a check that cannot fail gives %j', (options, expected) => {
  const extension = { findBlindChecks: () => [{ rule: 'blind', subject: 'sum', seen: 'Nothing can fail' }] };
  const scenario = { ...options, extension } as unknown as Scenario;
  expect(judgeBlindChecks(scenario, {} as never, () => expect.unreachable())).toMatchObject(expected);
});

it("a preset's missing fault only asks for more seeds", () => {
  const declared = { isDrawn: true, kinds: ['loss'], written: [], roles: [] };
  expect(gapsIn(faultObligations(declared, {}, [], 'preset'))).toEqual([
    "No 'loss' fault had an effect. Run more seeds.",
  ]);
});
