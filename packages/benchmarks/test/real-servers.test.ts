import { expect, it } from 'vitest';
import { Comparison } from '../src/real-servers/comparison.ts';

it('comparing two runs reports which server recording differs, even if the fingerprints match', () => {
  const comparison = new Comparison();
  const add = (seed: number, recording: string) =>
    comparison.add({
      seed,
      digests: { fingerprint: 'f', 'server recording of db': recording },
      verdict: 'pass',
      virtualSeconds: 1,
    });
  expect([add(1, 'a'), add(2, 'b'), add(2, 'c'), add(1, 'a')]).toEqual([
    undefined,
    undefined,
    ['server recording of db'],
    [],
  ]);
  expect(comparison.mismatches).toEqual([2]);
});
