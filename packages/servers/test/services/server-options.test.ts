import { expect, it } from 'vitest';
import { redisServer } from '../../src/index.ts';

it('a server refuses a misspelled option, as a process does', () => {
  expect(() => redisServer({ persistance: 'never' } as object)).toThrow('did you mean persistence?');
});
