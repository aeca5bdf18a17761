import { describe, expect, it } from 'vitest';
import { placeLabels, type Box, type LabelRoom, type Segment } from '../src/page/place-labels.ts';

const segment = (x1: number, y1: number, x2: number, y2: number): Segment => ({
  from: { x: x1, y: y1 },
  to: { x: x2, y: y2 },
});
const roomOf = (arrows: readonly Segment[]): LabelRoom => ({ left: 0, right: 400, arrows, taken: [], avoided: [] });

/** Checks for overlap by sampling points along the arrow. */
function covers({ left, top, right, bottom }: Box, { from, to }: Segment): boolean {
  return Array.from({ length: 501 }, (_, step) => step / 500).some((part) => {
    const x = from.x + (to.x - from.x) * part;
    const y = from.y + (to.y - from.y) * part;
    return x >= left && x <= right && y >= top && y <= bottom;
  });
}

describe('a label', () => {
  it('avoids arrows and other labels, even where arrows cross', () => {
    const arrows = Array.from({ length: 30 }, (_, at) =>
      segment(50 + (at % 4) * 100, at * 25, 50 + ((at + 1 + (at % 3)) % 4) * 100, at * 25 + 10 + (at % 5) * 12),
    );
    const boxes = placeLabels(
      arrows.map((arrow) => ({ ...arrow, width: 70 })),
      roomOf(arrows),
    ).filter((box) => box !== undefined);
    expect(boxes.length).toBeGreaterThan(20);
    for (const box of boxes) {
      expect(arrows.filter((arrow) => covers(box, arrow))).toEqual([]);
      const touched = boxes.filter(
        ({ left, top, right, bottom }) => left < box.right && box.left < right && top < box.bottom && box.top < bottom,
      );
      expect(touched).toEqual([box]);
    }
  });

  it('is omitted if it does not fit', () => {
    const arrows = Array.from({ length: 21 }, (_, at) => segment(0, at * 10, 400, at * 10));
    expect(placeLabels([{ ...arrows[10]!, width: 70 }], roomOf(arrows))).toEqual([undefined]);
  });
});
