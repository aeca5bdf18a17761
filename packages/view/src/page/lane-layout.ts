/** Divides the event list's width among timestamps, lanes and event descriptions. */

/** Sizes are in rem, so that they scale with the user's font size. */
const TIME_WIDTH = 8;
const LANE_STEP = { onPhones: 1.3, min: 1.9, max: 7.5 };
/** The minimum lane width, in rem, for showing a node's status below its name. */
const MIN_DESCRIBED_STEP = 5;
const NAME_GAP = 0.9;
const HEADS = { compact: 1.9, usual: 2.8, maxUpright: 7 };
const NARROW = 40;
/** The fraction of the list's width that the lanes may use. */
const LANES_FRACTION = 0.44;
/** If there are too many lanes, the ones that don't fit are squeezed into the width of this many full lanes. */
const SHARED_LANES = 2;

/** The event list's dimensions and the root font size, in pixels. */
export interface ListSize {
  readonly width: number;
  readonly height: number;
  readonly rem: number;
}

/** The computed layout, in pixels. `height` is the visible height below the lane headers. */
export interface LaneLayout extends ListSize {
  /** Horizontal position of each lane. */
  readonly lanes: readonly number[];
  /** Width of each lane. Lanes narrower than `step` have no header. */
  readonly laneWidths: readonly number[];
  readonly step: number;
  /** The header style. `described` adds each node's status, and `upright` rotates names that are too wide to fit. */
  readonly heads: 'described' | 'named' | 'upright';
  readonly headsHeight: number;
  /** The left edge of the event descriptions. */
  readonly textLeft: number;
  /** The width available for the event descriptions. */
  readonly room: number;
}

/**
 * Computes the lane positions. Compact lanes are only as wide as the node names, which leaves more room for long
 * descriptions. If there are too many lanes to fit, the `preferred` ones take priority.
 */
export function layOutLanes(
  size: ListSize,
  nameWidths: readonly number[],
  isCompact: boolean,
  preferred: readonly number[] = [],
): LaneLayout {
  const { width, height, rem } = size;
  const isNarrow = width < NARROW * rem;
  const left = (isNarrow ? 0.4 : TIME_WIDTH) * rem;
  const nameWidth = Math.max(0, ...nameWidths);
  const share = (width * LANES_FRACTION - (isNarrow ? 0 : left / 2)) / Math.max(1, nameWidths.length);
  const usualStep = Math.max(LANE_STEP.min * rem, Math.min(LANE_STEP.max * rem, share));
  const fittingStep = Math.max(LANE_STEP.min * rem, nameWidth + NAME_GAP * rem);
  const isSqueezed = isCompact ? isNarrow || fittingStep > usualStep : isNarrow && share < usualStep;
  const squeezedStep = (isNarrow ? LANE_STEP.onPhones : LANE_STEP.min) * rem;
  const fullStep = isCompact ? fittingStep : usualStep;
  const step = isSqueezed ? squeezedStep : fullStep;
  const isUpright = nameWidth + (NAME_GAP / 2) * rem > step;
  const horizontalHeads = isCompact || step < MIN_DESCRIBED_STEP * rem ? 'named' : 'described';
  const heads = isUpright ? 'upright' : horizontalHeads;
  const horizontalHeight = (heads === 'named' ? HEADS.compact : HEADS.usual) * rem;
  const headsHeight = isUpright ? Math.min(HEADS.maxUpright * rem, fittingStep) : horizontalHeight;
  const laneWidths = divideRoom(nameWidths.length, Math.floor((width * LANES_FRACTION) / step), preferred).map(
    (part) => part * step,
  );
  let right = left;
  const lanes = laneWidths.map((laneWidth) => (right += laneWidth) - laneWidth / 2);
  const textLeft = right + 0.6 * rem;
  const room = width - textLeft - 1.2 * rem;
  return { rem, width, height: height - headsHeight, lanes, laneWidths, step, heads, headsHeight, textLeft, room };
}

/** Returns each lane's width as a fraction of a full lane. */
function divideRoom(count: number, fitting: number, preferred: readonly number[]): number[] {
  const all = [...Array(count).keys()];
  if (count <= fitting + SHARED_LANES) return all.map(() => 1);
  const full = [...new Set([...preferred, ...all])].slice(0, Math.max(0, fitting - SHARED_LANES));
  return all.map((lane) => (full.includes(lane) ? 1 : SHARED_LANES / (count - full.length)));
}
