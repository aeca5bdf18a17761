import { expect, it } from 'vitest';
import { scoreOf } from '../src/stories/score.ts';

it('a score counts the stories that show or point at the mistake, and lists the misses', () => {
  const verdicts = [
    { name: 'E1', lines: 30, isShown: true, isInFocus: true },
    { name: 'E2', lines: 9, isShown: false, isInFocus: false },
    { name: 'E3', lines: 20, isShown: true, isInFocus: false },
  ];
  expect(scoreOf('Raft', verdicts)).toEqual({ row: '| Raft | 3 | 2 | 1 | 20 |', misses: 'E2\n' });
});
