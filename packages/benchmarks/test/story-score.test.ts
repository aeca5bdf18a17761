import { expect, it } from 'vitest';
import { isWorse, scoreOf, type Score } from '../src/stories/score.ts';

it('a score counts the stories that show or point at the mistake', () => {
  const verdicts = [
    { lines: 30, isShown: true, hasFocus: true, isInFocus: true },
    { lines: 9, isShown: false, hasFocus: true, isInFocus: false },
    { lines: 20, isShown: true, hasFocus: false, isInFocus: false },
  ];
  expect(scoreOf(verdicts)).toEqual([3, 2, 2, 1, 20]);
});

it.each<[string, Score, boolean]>([
  ['a few more misses', [170, 152, 170, 126, 25], false],
  ['no misses', [170, 170, 170, 170, 25], false],
  ['many more misses', [170, 135, 170, 130, 25], true],
  ['much longer stories', [170, 160, 170, 135, 35], true],
  ['many more wrong marks', [170, 160, 170, 100, 25], true],
])('a score with %s, %j, is worse: %s', (_what, now, expected) => {
  expect(isWorse(now, [170, 160, 170, 135, 25])).toBe(expected);
});
