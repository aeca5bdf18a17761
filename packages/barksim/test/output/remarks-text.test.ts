import { expect, it } from 'vitest';
import type { PlantedBug, Remark, Scenario } from '@barksim/sim-core';
import { describeRemarks, describeUnknownSteps, findUnseen } from '../../src/output/remarks-text.ts';
import { unexpectedProperties } from '../../src/output/unexpected-text.ts';
import { failureWith, resultWith, terminalWith, testedWith } from '../support/made-up-results.ts';

const terminal = terminalWith();
const linesOf = (steps: object): string[] =>
  describeUnknownSteps(terminal, testedWith({ steps }))[0]!.split('\n').slice(1);

it('lists an error shared by several steps once, after the rarer ones', () => {
  const steps = { pay: { errors: { reset: 2, typo: 3, late: 3 } }, read: { errors: { reset: 2 } } };
  expect(linesOf(steps)).toEqual(['  pay: 3 × late', '  pay: 3 × typo', '  2 steps: 4 × reset']);
});

it.each([
  [20, []],
  [22, ['  2 other errors; use --json to see them']],
])('lists 20 of %i errors', (length, rest) => {
  const errors = Object.fromEntries(Array.from({ length }, (_, at) => [`error ${at}`, 1]));
  expect(linesOf({ pay: { errors } }).slice(20)).toEqual(rest);
});

it('lists warnings first, and then accepted findings', () => {
  const remarks = [
    { kind: 'accepted', title: 'exits', seen: '', seeds: 2, seed: '3' },
    { kind: 'warning', title: 'leaks', seen: '9 sockets', seeds: 1, seed: '4' },
    { kind: 'accepted', title: 'hangs', seen: '' },
  ] as Remark[];
  expect(describeRemarks(terminal, [])).toEqual([]);
  expect(describeRemarks(terminal, remarks, ['throws']).join('\n')).toMatchInlineSnapshot(`
    "Warning leaks (seed 4)
      9 sockets
    A warning may be a false alarm. Set \`rules.failOnWarnings\` for a full report, or use \`rules.accept\`
    to hide it.
    Accepted
      exits (2 seeds, first 3)
      hangs
      throws (never occurred; remove it from \`rules.accept\` if it is fixed)"
  `);
});

it.each([
  ['seeds', ['throws']],
  ['time', ['throws']],
  ['bail', []],
])('a campaign ended by %s reports the accepted findings %j as unseen', (endedBy, unseen) => {
  const scenario = { accept: { exits: 'known', throws: 'known' } } as unknown as Scenario;
  expect(findUnseen(scenario, resultWith({ endedBy, remarks: [{ title: 'exits' }] }))).toEqual(unseen);
});

it.each([
  ['its own rule', [{ property: 'votes' }], []],
  ['another rule, twice', [{ property: 'terms' }, { property: 'terms' }], ['terms']],
  ['harm in a run', [{ property: 'paid', harm: 'loss' }], []],
  ['harm in a campaign', [{ property: 'paid', failure: failureWith({}, { harm: 'loss' }) }, { property: 'paid' }], []],
] as const)('a known bug is only flagged if it breaks an unlisted rule: %s', (_what, violations, unexpected) => {
  const bug = { expectedProperties: ['votes'] } as unknown as PlantedBug;
  expect(unexpectedProperties(bug, violations)).toEqual(unexpected);
  expect(unexpectedProperties(undefined, violations)).toEqual([]);
});
