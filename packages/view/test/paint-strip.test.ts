/** The strip maps 100–200 ms to x = 76–376, so events are 30 pixels apart. */
import { expect, it } from 'vitest';
import { paintStrip, stripHeight } from '../src/page/paint-strip.ts';
import { PALETTE, shapesOf } from './support/canvas.ts';
import { runWith, violationAt, type Events, type RunChanges } from './support/runs.ts';

function paint(events: Events = {}, changes: RunChanges = {}): string[] {
  const run = runWith(events, changes);
  return shapesOf((g) => paintStrip(g, { run, from: 100_000, to: 200_000, width: 392, palette: PALETTE }));
}

function added(events: Events, changes: RunChanges = {}): string[] {
  const background = paint();
  return paint(events, changes).filter((shape) => !background.includes(shape));
}

function pause(atMicros: number, untilMicros: number | null): RunChanges {
  return { faults: [{ kind: 'pause', position: 0, atMicros, untilMicros, nodes: [1], isPartition: false }] };
}

it('draws a labeled line for each node, and a time axis', () => {
  expect(paint()).toMatchInlineSnapshot(`
    [
      "soft text 'a' right 66,11",
      "faint box 76,10.5 to 376,11.5",
      "soft text 'b' right 66,23",
      "faint box 76,22.5 to 376,23.5",
      "soft text '0.100s' left 76,39",
      "soft text '0.150s' center 226,39",
      "soft text '0.200s' right 376,39",
    ]
  `);
});

it.each([
  [2, 47],
  [8, 83],
  [5_000, 83],
])('a strip with %i nodes is %i pixels high', (count, height) => {
  expect(stripHeight(runWith({}, { nodeNames: Array(count).fill('n') }))).toBe(height);
});

it.each<[string, RunChanges, string[]]>([
  ['shades a fault', pause(110_000, 130_000), ['fault box 106,17 to 166,29']],
  ['clips a fault to the visible range', pause(0, null), ['fault box 76,17 to 376,29']],
  ['widens a short fault', pause(110_000, 111_000), ['busy box 104,17 to 111,29']],
  ['leaves out an earlier fault', pause(0, 50_000), []],
  ['leaves out a later fault', pause(300_000, null), []],
  ['marks the violation', { violation: violationAt(12) }, ['bad box 134.8,2 to 137.3,31']],
  ['leaves out a later violation', { violation: violationAt(21) }, []],
  [
    'shows when a node is the leader or is down',
    {
      phases: [
        [
          { since: 0, kind: 'up' },
          { since: 11, kind: 'leader' },
          { since: 13, kind: 'down' },
        ],
        [],
      ],
    },
    ['accent box 106,9 to 166,13', 'paper box 166,9 to 376,13'],
  ],
  [
    'colors the sides of a partition',
    {
      splits: [
        { since: 11, sides: [[0], [1]], cuts: [] },
        { since: 13, sides: [], cuts: [] },
      ],
    },
    ['side0 25% box 106,5 to 166,17', 'side1 25% box 106,17 to 166,29'],
  ],
])('%s', (_claim, changes, shapes) => {
  expect(added({}, changes)).toEqual(shapes);
});

it('is darker where events are denser', () => {
  expect(added({ 11: { node: 'a' }, 12: { node: 'b' }, 13: { node: 'b', atMicros: 120_000 } })).toEqual([
    'ink 25% box 106,7.2 to 107.2,14.8',
    'ink 30% box 136,19.2 to 137.2,26.8',
  ]);
});
