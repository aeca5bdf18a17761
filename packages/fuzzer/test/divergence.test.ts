import { runSeed, recordTrail, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { compareTrails, firstDifference } from '../src/divergence/compare-trails.ts';
import { differencesBetween } from '../src/divergence/differences.ts';

const CATALOG = new URL('support/leaky-catalog.mjs', import.meta.url).href;
const { findScenario } = (await import(CATALOG)) as { findScenario(name: string): Scenario };

describe('differencesBetween', () => {
  const between = (first: unknown, second: unknown): unknown[] =>
    differencesBetween(first, second, 10).map(({ path, first: one, second: other }) => [path, one, other]);

  it('returns paths through objects, arrays, Map and Set', () => {
    expect(between({ log: [{ term: 1 }, { term: 2 }] }, { log: [{ term: 1 }, { term: 3 }] })).toEqual([
      ['log[1].term', 2, 3],
    ]);
    expect(between(new Map([['n2', { at: 1 }]]), new Map([['n2', { at: 2 }]]))).toEqual([['.get("n2").at', 1, 2]]);
    expect(between({ votes: new Set(['a']) }, { votes: new Set(['a', 'b']) })).toEqual([
      ['votes.values()[1]', undefined, 'b'],
    ]);
    expect(between({ a: 1 }, { b: 1 })).toEqual([
      ['a', 1, undefined],
      ['b', undefined, 1],
    ]);
  });

  it('returns nothing for equal values, and one difference if only the order differs', () => {
    expect(between({ a: [1, NaN], b: new Map([[1, -0]]) }, { a: [1, NaN], b: new Map([[1, -0]]) })).toEqual([]);
    expect(between({ a: 1, b: 2 }, { b: 2, a: 1 })).toEqual([['Object.keys()', ['a', 'b'], ['b', 'a']]]);
    expect(between(0, -0)).toEqual([['', 0, -0]]);
  });

  it('returns at most `limit` differences', () => {
    expect(differencesBetween([1, 2, 3], [4, 5, 6], 2)).toHaveLength(2);
  });
});

describe('the event trails of two runs', () => {
  const deterministic = findScenario('leak/a received message changed');
  const counting = findScenario('leak/a module-level counter');

  it('match for identical runs, and have the same fingerprint as a strict run', () => {
    const first = recordTrail(deterministic, '1', {});
    const second = recordTrail(deterministic, '1', {});
    expect(firstDifference(first, second)).toBeUndefined();
    expect(first.fingerprint).toBe(runSeed(deterministic, '1', { strict: true }).fingerprint);
    expect(first.hashes.length).toBe(runSeed(deterministic, '1', { strict: true }).events + 1);
  });

  it('show the first event that differs, and its cause', () => {
    const window = { from: 0, to: 100 };
    const first = recordTrail(counting, '1', {}, window);
    const second = recordTrail(counting, '1', {}, window);
    const at = firstDifference(first, second) as number;
    const divergence = compareTrails(first, second, at, {
      seed: '1',
      between: ['one', 'other'],
      nodeNames: ['n1', 'n2'],
    });
    expect(divergence).toMatchObject({
      eventIndex: 1,
      node: { name: 'n1', program: 'leaky' },
      first: { header: { kind: 'timer', type: 'Tick' }, cause: { index: 0, how: 'set it' } },
      stateBefore: { value: null, list: [] },
    });
    expect(divergence.differences![0]).toMatchObject({ part: 'effects', path: '[0].data.value' });
    const delivery = first.events.find(({ header }) => header?.kind === 'message');
    expect(delivery?.cause).toMatchObject({ how: 'sent it', header: { kind: 'timer' } });
  });
});
