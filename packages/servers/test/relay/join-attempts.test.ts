import { expect, it } from 'vitest';
import { JoinAttempts } from '../../src/relay/join-attempts.ts';

const STEPS = {
  connects: (joins: JoinAttempts) => joins.noteConnecting(1),
  succeeds: (joins: JoinAttempts) => joins.noteResult(1, 'connected'),
  fails: (joins: JoinAttempts) => joins.noteResult(1, 'refused'),
  'another fails': (joins: JoinAttempts) => joins.noteResult(2, 'refused'),
  serves: (joins: JoinAttempts) => joins.noteClient(),
  boots: (joins: JoinAttempts) => joins.noteBoot(),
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
])('after %j and exit code %i (has listened: %s), a member restarts: %s', (steps, code, hasListened, retries) => {
  const joins = new JoinAttempts();
  for (const step of steps) STEPS[step](joins);
  expect(joins.excuseExit(code, hasListened)).toBe(retries);
});

it('gives up after 30 retries', () => {
  const joins = new JoinAttempts();
  joins.noteConnecting(1);
  expect(Array.from({ length: 40 }, () => joins.excuseExit(1, false)).indexOf(false)).toBe(30);
});
