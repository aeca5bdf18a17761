import { expect, it } from 'vitest';
import { layOutLanes } from '../src/page/lane-layout.ts';

it('divides the width among timestamps, lanes and descriptions', () => {
  const layout = layOutLanes({ width: 1_000, height: 500, rem: 10 }, [20, 30], false);
  expect(layout).toMatchObject({ lanes: [117.5, 192.5], textLeft: 236, room: 752, height: 472 });
});

it('leaves room for descriptions and preferred lanes in a large cluster', () => {
  const { room, laneWidths, step } = layOutLanes(
    { width: 1_000, height: 500, rem: 10 },
    Array(300).fill(20),
    false,
    [287],
  );
  expect(room).toBeGreaterThan(450);
  expect(laneWidths.lastIndexOf(step)).toBe(287);
});

it.each([
  // Inputs: page width, node count, name width, compact. Outputs: lane width, header style, header height.
  [1_000, 2, 20, false, 75, 'described', 28],
  [1_000, 10, 20, false, 40, 'named', 19],
  [1_000, 10, 38, false, 40, 'upright', 47],
  [1_000, 40, 20, false, 19, 'upright', 29],
  [1_000, 2, 50, true, 59, 'named', 19],
  [1_000, 2, 90, true, 19, 'upright', 70],
  [300, 2, 20, false, 66, 'described', 28],
  [300, 10, 20, false, 13, 'upright', 29],
  [300, 2, 20, true, 13, 'upright', 29],
])('a %ipx page with %i names of %ipx (compact: %s) has %ipx lanes', (...row) => {
  const [width, count, nameWidth, isCompact, step, heads, headsHeight] = row;
  const layout = layOutLanes({ width, height: 500, rem: 10 }, Array(count).fill(nameWidth), isCompact);
  expect(layout).toMatchObject({ step, heads, headsHeight });
});
