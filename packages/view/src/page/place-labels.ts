/** Positions arrow labels so that they don't overlap arrows, events or each other. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Segment {
  readonly from: Point;
  readonly to: Point;
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** A label to place along an arrow, preferably near the `to` end. */
export interface WantedLabel extends Segment {
  readonly width: number;
}

export interface LabelRoom {
  readonly left: number;
  readonly right: number;
  readonly arrows: readonly Segment[];
  /** Areas that labels must not cover, such as event dots. */
  readonly taken: readonly Box[];
  /** Areas that labels may cover only as a last resort. */
  readonly avoided: readonly Box[];
}

export const LABEL_HEIGHT = 13;
/** A label's minimum distance from any arrow, and its distance from the lanes at either end of its own arrow. */
const CLEARANCE = 2;
const END_GAP = 10;
/** The number of steps to take along an arrow when searching for a free position. */
const STEPS = 6;

/** Returns a box for each label, or undefined for labels that don't fit. Earlier labels take priority. */
export function placeLabels(
  labels: readonly WantedLabel[],
  { left, right, arrows, taken, avoided }: LabelRoom,
): (Box | undefined)[] {
  const boxes = [...taken];
  return labels.map((label) => {
    const free = listPlaces(label).filter(
      (place) =>
        place.left >= left &&
        place.right <= right &&
        !boxes.some((other) => overlaps(place, other)) &&
        !arrows.some((arrow) => crosses(arrow, grown(place, CLEARANCE))),
    );
    const box = free.find((place) => !avoided.some((other) => overlaps(place, other))) ?? free[0];
    if (box !== undefined) boxes.push(box);
    return box;
  });
}

/** Returns candidate positions, best first: above and below the arrow from tip to tail, then past either end. */
function listPlaces({ from, to, width }: WantedLabel): Box[] {
  const boxAt = (x: number, top: number): Box => ({
    left: x - width / 2,
    top,
    right: x + width / 2,
    bottom: top + LABEL_HEIGHT,
  });
  const length = Math.abs(from.x - to.x);
  const back = Math.sign(from.x - to.x);
  const yAt = (x: number): number => to.y + (from.y - to.y) * Math.max(0, Math.min(1, (x - to.x) / (from.x - to.x)));
  const nearest = END_GAP + width / 2;
  const farthest = length - END_GAP - width / 2;
  const distances =
    farthest < nearest
      ? [nearest, length / 2]
      : Array.from({ length: STEPS + 1 }, (_, step) => nearest + ((farthest - nearest) * step) / STEPS);
  const along = distances.flatMap((distance) => {
    const x = to.x + back * distance;
    const ends = [-1, 1].map((side) => yAt(x + side * (width / 2 + CLEARANCE)));
    return [boxAt(x, Math.min(...ends) - CLEARANCE - 1 - LABEL_HEIGHT), boxAt(x, Math.max(...ends) + CLEARANCE + 1)];
  });
  const beyondEnd = boxAt(to.x - back * nearest, to.y - LABEL_HEIGHT / 2);
  const beyondStart = boxAt(from.x + back * nearest, from.y - LABEL_HEIGHT / 2);
  // A label above or below a steep arrow would look detached from it, so try past the tip first.
  const isSteep = Math.abs(from.y - to.y) * Math.min(1, width / length) > 2 * LABEL_HEIGHT;
  return isSteep ? [beyondEnd, ...along, beyondStart] : [...along, beyondEnd, beyondStart];
}

export function grown({ left, top, right, bottom }: Box, margin: number): Box {
  return { left: left - margin, top: top - margin, right: right + margin, bottom: bottom + margin };
}

function overlaps(one: Box, other: Box): boolean {
  return one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
}

/** Whether the segment passes through the box. The segment must not be vertical. */
function crosses({ from, to }: Segment, { left, top, right, bottom }: Box): boolean {
  const start = Math.max(left, Math.min(from.x, to.x));
  const end = Math.min(right, Math.max(from.x, to.x));
  if (start > end) return false;
  const heights = [start, end].map((x) => from.y + ((to.y - from.y) * (x - from.x)) / (to.x - from.x));
  return Math.min(...heights) < bottom && Math.max(...heights) > top;
}
