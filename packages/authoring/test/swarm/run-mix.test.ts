import { expect, it } from 'vitest';
import { mixOf, mixOfBlackBoxes, type RunMix } from '../../src/random-faults/run-mix.ts';

function firstMixes(count: number, mixOfSeed: (seed: string) => RunMix): string[] {
  return Array.from({ length: count }, (_, seed) => Object.values(mixOfSeed(String(seed))).join(' '));
}

it('seeds cycle through the run types, and each type is numbered consecutively', () => {
  const mixes = firstMixes(16, (seed) => mixOf(seed, false));
  expect(mixes.slice(0, 6).join(', ')).toBe(
    'swarm, targeted 0, targeted-and-swarm 1, focus 0, targeted 2, targeted-and-swarm 3',
  );
  expect(mixes.filter((_, seed) => seed % 3 === 0).join(', ')).toBe('swarm, focus 0, focus 1, focus 2, swarm, focus 3');
});

it('calm seeds come in between the others, and skip none of them', () => {
  const mixes = firstMixes(24, (seed) => mixOf(seed, false, true));
  expect(mixes.filter((_, seed) => seed % 6 === 5)).toEqual(['calm', 'calm', 'calm', 'calm']);
  expect(mixes.filter((mix) => mix !== 'calm')).toEqual(firstMixes(20, (seed) => mixOf(seed, false)));
});

it('with replicated servers, odd seeds have failovers', () => {
  expect(firstMixes(4, (seed) => mixOf(seed, true))).toEqual(['swarm', 'failovers 0', 'targeted 0', 'failovers 1']);
});

it.each([
  [false, 'swarm, swarm, swarm, swarm, swarm'],
  [true, 'failovers 0, failovers 1, failovers 2, calm, failovers 3'],
])('with black boxes, even seeds have triggers (failovers: %s)', (hasFailovers, expected) => {
  const mixes = firstMixes(10, (seed) => mixOfBlackBoxes(seed, hasFailovers));
  expect(mixes).toEqual(expected.split(', ').flatMap((odd) => ['triggers', odd]));
});

it.each([
  [false, [1, 2, 5, 6, 9, 10, 13, 14]],
  [true, [6, 14]],
])('with black boxes that use files, some seeds take turns to target them (failovers: %s)', (hasFailovers, seeds) => {
  expect(seeds.map((seed) => mixOfBlackBoxes(String(seed), hasFailovers, true))).toEqual(
    seeds.map((_, turn) => ({ sort: 'targeted', turn: BigInt(turn) })),
  );
});
