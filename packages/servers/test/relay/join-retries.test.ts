import { expect, it } from 'vitest';
import { JoinRetries } from '../../src/relay/join-retries.ts';

const STEPS = {
  connects: (joins: JoinRetries) => joins.noteConnecting(1),
  succeeds: (joins: JoinRetries) => joins.noteResult(1, 'connected'),
  fails: (joins: JoinRetries) => joins.noteResult(1, 'refused'),
  'another fails': (joins: JoinRetries) => joins.noteResult(2, 'refused'),
  serves: (joins: JoinRetries) => joins.noteClient(),
  boots: (joins: JoinRetries) => joins.noteBoot(),
};

it.each<[(keyof typeof STEPS)[], number, boolean, boolean]>([
  [[], 1, false, false],
  [['connects'], 1, false, true],
  [['connects'], 0, false, false],
  [['connects'], 139, false, false],
  [['connects', 'boots'], 1, false, false],
  [['connects', 'fails'], 1, true, true],
  [['connects', 'another fails'], 1, true, false],
  [['connects', 'succeeds', 'fails'], 1, true, false],
  [['connects', 'fails', 'serves'], 1, true, false],
])('after %j and exit code %i (has listened: %s), a member starts again: %s', (steps, code, hasListened, retries) => {
  const joins = new JoinRetries();
  for (const step of steps) STEPS[step](joins);
  expect(joins.retry(code, hasListened)).toBe(retries);
});

it('gives up after 30 retries', () => {
  const joins = new JoinRetries();
  joins.noteConnecting(1);
  expect(Array.from({ length: 40 }, () => joins.retry(1, false)).indexOf(false)).toBe(30);
});
