import { expect, it } from 'vitest';
import { describeReplay, replayAsJson, type ReplayReport } from '../../src/output/replay-text.ts';
import { failureWith, terminalWith } from '../support/made-up-results.ts';

const terminal = { ...terminalWith(), width: 1_000 };
const saved = failureWith({ isCheckListed: true });

function reportWith(replay: object, run: object = {}): ReplayReport {
  const report = { violations: [saved.violation], remarks: [], unmatchedInterventions: [], ...run };
  return {
    saved,
    file: 'a.json',
    similarCount: 22,
    replay: { outcome: 'reproduced', isSameRun: true, report, ...replay },
  } as unknown as ReplayReport;
}

it.each([
  [/^Reproduced: same violation, same event, same fingerprint\.$/, {}, {}],
  [/at the same event, but the run has changed\. .* ran twice/, { isSameRun: false }, {}],
  [/at event 5 instead of 100\.$/, {}, { violations: [{ eventIndex: 5 }] }],
  [
    /^A different property fails: sent instead of paid\. The file was saved by another version of barksim\.$/,
    { outcome: 'different' },
    { violations: [{ property: 'sent' }] },
  ],
  [/^Inconclusive: .* decided: no budget\.$/, { outcome: 'inconclusive' }, { inconclusive: ['no budget'] }],
  [/^Nondeterministic: .* differ\.$/, { outcome: 'nondeterministic', isSameRun: false }, {}],
  [/^Not reproduced in 22 similar runs: no violation of "paid"\.$/, { outcome: 'not-reproduced' }, {}],
  [/^Accepted: paid still occurs/, { outcome: 'not-reproduced' }, { remarks: [{ title: 'sent' }, { title: 'paid' }] }],
  [/the replay started over with real servers\.$/, { hasDroppedRecordings: true }, {}],
  [/no longer occur: a, b, c\.$/, {}, { unmatchedInterventions: ['a', 'b', 'c'] }],
  [/no longer occur: a, b, c and 1 more\.$/, {}, { unmatchedInterventions: ['a', 'b', 'c', 'd'] }],
])('a replay says %s', (text, replay, run) => {
  expect(describeReplay(terminal, reportWith(replay, run))).toMatch(text);
});

it.each([
  [{ 'fault/call-fault': 1 }, true],
  [{ 'fault/call-fault': 1, 'effect/call-fault': 1 }, false],
])('a passing replay says whether the saved faults had no effect: %j', (coverage, isIdle) => {
  const plan = { settings: null, faults: [{ kind: 'call-fault' }] };
  const report = { ...reportWith({ outcome: 'not-reproduced' }, { coverage }), saved: { ...saved, plan } };
  expect(describeReplay(terminal, report as never).includes('had no effect')).toBe(isIdle);
});

const CLEAN = { hash: 'aaa', isDirty: false };
const DIRTY = { hash: 'aaa', isDirty: true };
const OTHER = { hash: 'bbb', isDirty: false };
const MOVED = 'The file was saved at commit aaa, but you are at commit bbb.';

it.each([
  [CLEAN, CLEAN, false, []],
  [DIRTY, CLEAN, true, []],
  [DIRTY, CLEAN, false, ['The file was saved at commit aaa with uncommitted changes.']],
  [CLEAN, undefined, false, ['The file was saved at commit aaa.']],
  [CLEAN, OTHER, true, [MOVED]],
  [CLEAN, OTHER, false, [MOVED, 'To get that code: git fetch origin aaa && git checkout aaa']],
  [DIRTY, OTHER, false, [MOVED.replace('aaa', 'aaa with uncommitted changes')]],
])('commits are shown if they matter: saved at %j, now at %j, same run: %s', (savedAt, commit, isSameRun, lines) => {
  const report = { ...reportWith({ isSameRun }), saved: { ...saved, commit: savedAt }, commit };
  expect(describeReplay(terminal, report).split('\n').slice(1)).toEqual(lines);
});

it('a failure still counts as reproduced if only a similar run hits it', () => {
  const report = { ...reportWith({ outcome: 'not-reproduced' }), other: { failure: saved, file: 'b.json' } };
  expect(describeReplay(terminal, report)).toMatch(
    /replay b\.json\n\nReproduced: .* a similar run \(seed 7\) fails the same check\.\nTo keep .* a\.json --renew$/,
  );
  expect(replayAsJson(report, 0)).toMatchObject({ outcome: 'reproduced', otherSeed: { seed: '7', file: 'b.json' } });
});
