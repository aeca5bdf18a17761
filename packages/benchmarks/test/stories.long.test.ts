/** Checks the stories for a sample of the planted mistakes. `npm run zoo:stories` checks and scores all of them. */
import { spawnSync } from 'node:child_process';
import { Timeline } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../../testing/test-kit.ts';
import { MISTAKES, type StateMachineRun } from '../src/stories/planted-runs.ts';
import { explainRun, isWrong, showsFocus } from '../src/stories/wrong-events.ts';

/** A varied selection of known bugs with short runs. */
const BUGS = ['E1', 'R7', 'M1', 'M14', 'F3', 'X6', 'B19', 'S5', 'L1', 'C4'];

describe.each(['Raft', 'BarkFS', 'course'])('%s', (group) => {
  const mistakes = MISTAKES[group]!;
  const sample = mistakes.filter(({ name }, index) => (group === 'course' ? index % 10 === 0 : BUGS.includes(name)));

  it.each(sample)('$name has a story that includes its focus event, if any', ({ load }) => {
    expect(showsFocus(explainRun(load(temporaryFolder('story-')) as StateMachineRun).story!)).toBe(true);
  });

  it('events in the correct programs do not count as wrong', () => {
    const { correct, seed } = mistakes[0]!.load(temporaryFolder('story-')) as StateMachineRun;
    const timeline = new Timeline(correct, seed);
    expect([1, 2, 3, 5, 8].filter((index) => isWrong({ scenario: correct, correct, seed }, timeline, index))).toEqual(
      [],
    );
  });
});

it.each([
  ['Raft', ''],
  ['tuning', 'raft/'],
  ['tuning-shrunk', 'bank/'],
])('npm run zoo:stories finds the mistake in a story from %s %s', (group, prefix) => {
  // Some stories miss the mistake, so this may take more than one.
  const candidates = MISTAKES[group]!.filter(({ name }) => name.startsWith(prefix));
  const isFound = candidates.some(({ name }) => {
    const ended = spawnSync(process.execPath, ['dist/stories/main.js', name], { encoding: 'utf8' });
    expect(ended).toMatchObject({ status: 0 });
    return /^\S+: \d+ lines, (shows|points at) the mistake/.test(ended.stdout);
  });
  expect(isFound).toBe(true);
});
