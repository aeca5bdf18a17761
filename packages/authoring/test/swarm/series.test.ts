import { expect, it } from 'vitest';
import { SeededStreams } from '@barksim/sim-core';
import { drawSeries, type SeriesOptions } from '../../src/random-faults/series.ts';

function draw(changes: Partial<SeriesOptions>) {
  const options = { first: 0, length: 4, gap: 3, endMicros: 10, ...changes };
  const random = new SeededStreams('1').stream('faults');
  return drawSeries(random, options, (window) => [{ kind: 'crash', nodes: [0], ...window }]);
}

it.each([{}, { startsBeforeMicros: 100 }])('ends all faults by `endMicros`: %o', (changes) => {
  expect(draw(changes)).toMatchObject([
    { at: 0, until: 4 },
    { at: 7, until: 10 },
  ]);
});

it.each([{ gap: 0, length: 0 }, { gap: 0, overlaps: true }, { endMicros: Infinity }])(
  'rejects an endless series: %o',
  (changes) => {
    expect(() => draw(changes)).toThrow('would never end');
  },
);
