import { expect, it } from 'vitest';
import { barksim } from '../../support/run-barksim.ts';

/** A single election takes a moment to search. */
const SMALL = ['explore', 'raft/small', '--timers', '1', '--crashes', '0'];

it('says that all states hold, and within which limits', async () => {
  const { status, stdout } = await barksim(SMALL);
  expect(status).toBe(0);
  expect(stdout).toMatch(
    /^raft\/small: all [\d,]+ states hold\n {2}within 8 messages in flight, 1 timer, no crashes\n/,
  );
});

it('does not call a search complete that has stopped at its limit', async () => {
  const { status, stdout } = await barksim([...SMALL, '--states', '50', '--json']);
  expect(status).toBe(4);
  expect(JSON.parse(stdout)).toMatchObject({ end: 'limit', violation: null, bounds: { timers: 1 } });
});

it.each([
  [['explore', 'raft/steady'], 2, 'cannot explore raft/steady: a search has states, and no events'],
  [['explore', 'raft/small', '--timers', 'many'], 2, 'invalid --timers "many"'],
])('%j is refused', async (args, status, message) => {
  const ended = await barksim(args);
  expect({ status: ended.status, stderr: ended.stderr }).toEqual({ status, stderr: expect.stringContaining(message) });
});
