import { describe, expect, it } from 'vitest';
import { counted, grouped } from '@barksim/sim-core';
import { asInteger, asMicros, asSeeds, asShard, parseValue } from '../../src/input/option-values.ts';
import { rate, span } from '../../src/output/numbers.ts';

describe('asMicros', () => {
  const durations: [string, number][] = [
    ['1us', 1],
    ['500ms', 500_000],
    ['60s', 60_000_000],
    ['2m', 120_000_000],
    ['1.5s', 1_500_000],
    ['0.1ms', 100],
    ['24h', 86_400_000_000],
  ];
  it.each(durations)('reads %s as %i microseconds', (typed, micros) =>
    expect(parseValue('--until', typed, asMicros)).toBe(micros),
  );

  it.each(['', '60', 's', '-1s', '1e3s', '0s', '0.1us', '5 minutes', '9999999999999h', 'Infinitys'])(
    'refuses %j',
    (typed) => {
      expect(() => parseValue('--until', typed, asMicros)).toThrow(
        `invalid --until ${JSON.stringify(typed)}: expected a duration such as 500ms, 60s or 2m`,
      );
    },
  );
});

describe('asSeeds', () => {
  it('reads a number of seeds, or a range that includes both ends', () => {
    expect(asSeeds('2000')).toEqual({ first: 0n, count: 2000 });
    expect(asSeeds('100..199')).toEqual({ first: 100n, count: 100 });
    expect(asSeeds('7..7')).toEqual({ first: 7n, count: 1 });
    expect(asSeeds('18446744073709551616..18446744073709551617')).toEqual({ first: 2n ** 64n, count: 2 });
  });
});

describe('numbers', () => {
  it('are rounded and grouped', () => {
    expect([grouped(1_234_567), grouped(999), counted(1, 'seed'), counted(2_000, 'seed')]).toEqual([
      '1,234,567',
      '999',
      '1 seed',
      '2,000 seeds',
    ]);
    expect([rate(950.4), rate(12_345), rate(2_410_000)]).toEqual(['950', '12.3 k', '2.41 M']);
    expect([rate(1.44), rate(0.083), rate(3)]).toEqual(['1.4', '0.083', '3']);
    expect([span(350_000), span(8_240_000), span(125_000_000), span(120_000_000_000)]).toEqual([
      '350ms',
      '8.2s',
      '2m 05s',
      '33h 20m',
    ]);
  });
});

it.each([
  [asInteger(2, 4), ['2', '4'], ['1', '5', '3.0']],
  [asShard, ['1/1', '2/10000'], ['0/2', '3/2', '1/10001', '2']],
  [asSeeds, ['1', '1000000000'], ['0', '1000000001', '4..3']],
])('a parser accepts its boundary values and rejects anything beyond them (%#)', (parse, valid, invalid) => {
  for (const typed of valid) expect(() => parse(typed)).not.toThrow();
  for (const typed of invalid) expect(() => parseValue<unknown>('--x', typed, parse)).toThrow(`invalid --x "${typed}"`);
});

it('a number on the boundary between two units uses the larger one', () => {
  expect([1_000, 1_000_000].map(rate)).toEqual(['1.00 k', '1.00 M']);
  expect([1e6, 120e6, 7_200e6].map(span)).toEqual(['1.0s', '2m 00s', '2h 00m']);
});
