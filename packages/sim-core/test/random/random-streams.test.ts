import * as fc from 'fast-check';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { SeededStreams } from '../../src/index.ts';
import { chiSquare } from '../support/statistics.ts';

function firstDraws(seed: string, name: string, count = 4): number[] {
  const stream = new SeededStreams(seed).stream(name);
  return Array.from({ length: count }, () => stream.next());
}

describe('named random streams', () => {
  // If these values change, all seeds give different runs.
  it.each([
    ['1', 'link/n1>n2', [2140017151, 487206340, -2080932632, -631649541]],
    ['1', 'node/n1', [1723257091, 2132740488, 37159119, -20734891]],
    ['8812', 'faults', [276534027, -2070053250, 1623266790, -934334538]],
    ['', '', [-383371793, 899027605, -890933079, -938815411]],
    ['Grüße, 世界', 'disk/n3', [-1139976885, -1674927076, 1164264421, -62473819]],
  ])('produce stable output for seed "%s" and name "%s"', (seed, name, expected) => {
    expect(firstDraws(seed, name)).toEqual(expected);
  });

  it('do not depend on other streams', async () => {
    const name = fc.constantFrom('link/n1>n2', 'link/n2>n1', 'node/n1', 'disk/n1', 'faults');
    await fc.assert(
      fc.property(fc.string(), fc.array(fc.record({ name, draws: fc.nat(20) })), (seed, visits) => {
        const streams = new SeededStreams(seed);
        const drawn = new Map<string, number[]>();
        for (const visit of visits) {
          const outputs = drawn.get(visit.name) ?? [];
          for (let i = 0; i < visit.draws; i += 1) outputs.push(streams.stream(visit.name).next());
          drawn.set(visit.name, outputs);
        }
        for (const [each, outputs] of drawn) expect(outputs).toEqual(firstDraws(seed, each, outputs.length));
      }),
      { numRuns: 200, seed: 1 },
    );
  });

  it('are created once per name', () => {
    const streams = new SeededStreams('1');
    expect(streams.stream('node/n1')).toBe(streams.stream('node/n1'));
  });

  it('differ for seeds that seedrandom treats as equal', () => {
    const repeated = ['2', '22', '222', '2222', 'ab', 'abab', 'ababab', '1:2', '1:21:2', '', '0', '00', ' ', '  '];
    const sameLowBytes = ['a', '\u0161', '\u4e61', '1', '\u0131'];
    for (const seeds of [repeated, sameLowBytes]) {
      expect(new Set(seeds.map((seed) => firstDraws(seed, 'x').join())).size).toBe(seeds.length);
    }
  });

  it('differ for 10,000 consecutive seeds, and for all names of a large cluster', SLOW, () => {
    const bySeed = Array.from({ length: 10_000 }, (_, seed) => firstDraws(String(seed), 'faults', 2).join());
    expect(new Set(bySeed).size).toBe(10_000);
    const streams = new SeededStreams('1');
    const byName = Array.from({ length: 10_000 }, (_, i) => {
      const stream = streams.stream(`link/n${i % 100}>n${Math.floor(i / 100)}`);
      return `${stream.next()},${stream.next()}`;
    });
    expect(new Set(byName).size).toBe(10_000);
  });

  it('have uniform first draws for similar names and consecutive seeds', () => {
    const streams = new SeededStreams('1');
    const names = Array.from({ length: 20_000 }, (_, i) => streams.stream(`node/n${i}`).int(0, 15));
    expect(chiSquare(names, 16)).toBeLessThan(CHI_SQUARE_15_LIMIT);
    const seeds = Array.from({ length: 4_000 }, (_, i) => new SeededStreams(String(i)).stream('faults').int(0, 15));
    expect(chiSquare(seeds, 16)).toBeLessThan(CHI_SQUARE_15_LIMIT);
  });

  it('resume in place after being saved and loaded', () => {
    const streams = new SeededStreams('5');
    const held = streams.stream('node/n1');
    held.next();
    const saved = streams.save();
    const expected = [held.next(), held.next()];
    streams.load(saved);
    expect([held.next(), held.next()]).toEqual(expected);
    const fresh = new SeededStreams('5');
    fresh.load(JSON.parse(JSON.stringify(saved)));
    expect(fresh.stream('node/n1').next()).toBe(expected[0]);
  });
});

/** The 99.99% quantile of the chi-square distribution with 15 degrees of freedom. */
const CHI_SQUARE_15_LIMIT = 44.3;

describe('a random stream', () => {
  const stream = (): ReturnType<SeededStreams['stream']> => new SeededStreams('stream').stream('test');

  it('draws integers within inclusive bounds', async () => {
    const range = fc.tuple(fc.integer(), fc.nat(0xffff_ffff)).map(([low, span]) => [low, low + span] as const);
    const source = stream();
    await fc.assert(
      fc.property(range, ([low, high]) => {
        const drawn = source.int(low, high);
        expect(Number.isInteger(drawn) && drawn >= low && drawn <= high).toBe(true);
      }),
      { numRuns: 2_000, seed: 1 },
    );
    expect(new Set(Array.from({ length: 100 }, () => source.int(7, 9)))).toEqual(new Set([7, 8, 9]));
    expect(source.int(5, 5)).toBe(5);
  });

  it('rejects invalid bounds', () => {
    for (const [low, high] of [
      [1, 0],
      [0, 2 ** 53],
      [NaN, 1],
      [0, NaN],
    ] as const) {
      expect(() => stream().int(low, high)).toThrow(`RandomStream.int(${low}, ${high}): expected low <= high`);
    }
  });

  it('draws from ranges that are wider than 32 bits', () => {
    const source = stream();
    const sixteenths = Array.from({ length: 500 }, () => Math.floor(source.int(0, 2 ** 44 - 1) / 2 ** 40));
    expect(new Set(sixteenths)).toEqual(new Set(Array(16).keys()));
  });

  it('draws integers uniformly', () => {
    const source = stream();
    expect(
      chiSquare(
        Array.from({ length: 100_000 }, () => source.int(0, 15)),
        16,
      ),
    ).toBeLessThan(CHI_SQUARE_15_LIMIT);
  });

  it('draws uniform 32-bit integers', () => {
    const source = stream();
    const draws = Array.from({ length: 50_000 }, () => source.next());
    for (let bit = 0; bit < 32; bit += 4) {
      const nibbles = draws.map((draw) => (draw >>> bit) & 15);
      expect(chiSquare(nibbles, 16)).toBeLessThan(CHI_SQUARE_15_LIMIT);
    }
  });

  it('rejects a probability that is written as a fraction', () => {
    expect(() => stream().chance(0.9)).toThrow('random.chance(0.9): expected parts per million');
  });

  it('returns true with the given probability', () => {
    const source = stream();
    const rate = (ppm: number): number => {
      let taken = 0;
      for (let i = 0; i < 100_000; i += 1) if (source.chance(ppm)) taken += 1;
      return taken / 100_000;
    };
    expect(rate(0)).toBe(0);
    expect(rate(1_000_000)).toBe(1);
    // Four standard deviations of the binomial distribution.
    expect(Math.abs(rate(250_000) - 0.25)).toBeLessThan(0.0055);
    expect(Math.abs(rate(1_000) - 0.001)).toBeLessThan(0.0004);
  });

  it('picks each item with the same probability, and rejects an empty array', () => {
    const source = stream();
    const items = Array.from({ length: 16 }, (_, i) => i);
    expect(
      chiSquare(
        Array.from({ length: 50_000 }, () => source.pick(items)),
        16,
      ),
    ).toBeLessThan(CHI_SQUARE_15_LIMIT);
    expect(() => source.pick([])).toThrow('expected at least one item');
  });
});

it('draws the same integers as pure-rand, even for ranges with many rejected samples', async () => {
  const count = fc.oneof(fc.integer({ min: 1, max: 9 }), fc.integer({ min: 2 ** 29, max: 2 ** 30 + 2 }));
  await fc.assert(
    fc.property(fc.string(), fc.integer(), count, (seed, low, size) => {
      const own = new SeededStreams(seed).stream('s');
      const reference = new SeededStreams(seed).stream('s');
      for (let draw = 0; draw < 20; draw += 1)
        expect(own.int(low, low + size - 1)).toBe(uniformInt(reference as never, low, low + size - 1));
    }),
    { seed: 1 },
  );
});
