import { expect, it } from 'vitest';
import { Choices } from '../src/choices.ts';

it.each<[string, unknown[], (random: Choices) => unknown]>([
  ['one of two integers', [4, 5], (random) => random.int(4, 5)],
  ['a delay', [4], (random) => random.int(4, 90)],
  ['an impossible event', [false], (random) => random.chance(0)],
  ['a certain event', [true], (random) => random.chance(1_000_000)],
  ['an item only sometimes', ['a', 'b', 'c', false], (random) => random.chance(1) && random.pick(['a', 'b', 'c'])],
  ['twice', ['a0', 'a1', 'b0', 'b1'], (random) => `${random.pick(['a', 'b'])}${random.int(0, 1)}`],
])('a handler that draws %s gets %j', (_what, expected, draw) => {
  const choices = new Choices();
  const outcomes = [draw(choices)];
  while (choices.advance()) outcomes.push(draw(choices));
  expect(outcomes).toEqual(expected);
});
