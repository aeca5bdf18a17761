/** Divides the width of the list of events between times, lanes and sentences. */

/** Sizes in rem, so that they grow with the font of the user. */
const TIME_WIDTH = 8;
const LANE_STEP = { onPhones: 1.3, min: 1.9, max: 7.5 };
/** Narrower lanes show only the name of the node. */
const MIN_DESCRIBED_STEP = 5;
const NAME_GAP = 0.9;
const HEADS = { compact: 1.9, usual: 2.8, maxUpright: 7 };
const NARROW = 40;
/** Part of the width that the lanes may use. */
const LANES_PART = 0.44;
/** Where not all lanes fit, the others share the room of this number of lanes. */
const SHARED_LANES = 2;

/** In pixels. */
export interface ListSize {
  readonly width: number;
  readonly height: number;
  readonly rem: number;
}

/** In pixels. `height` is that of the rows in view. */
export interface LaneLayout extends ListSize {
  /** Horizontal position of each lane. */
  readonly lanes: readonly number[];
  /** Width of each lane. Those below `step` have no head. */
  readonly laneWidths: readonly number[];
  readonly step: number;
  /** `described`: with a few words about each node. `upright`: turned, because the names are wider than the lanes. */
  readonly heads: 'described' | 'named' | 'upright';
  readonly headsHeight: number;
  /** Where the sentences begin. */
  readonly textLeft: number;
  /** Width of the sentences. */
  readonly room: number;
}

/**
 * Compact lanes are only as wide as the names of the nodes, which leaves more room for long sentences. If not all lanes
 * fit, the `preferred` ones get room first.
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
  const share = (width * LANES_PART - (isNarrow ? 0 : left / 2)) / Math.max(1, nameWidths.length);
  const usualStep = Math.max(LANE_STEP.min * rem, Math.min(LANE_STEP.max * rem, share));
  const fittingStep = Math.max(LANE_STEP.min * rem, nameWidth + NAME_GAP * rem);
  const isSqueezed = isCompact ? isNarrow || fittingStep > usualStep : isNarrow && share < usualStep;
  const squeezedStep = (isNarrow ? LANE_STEP.onPhones : LANE_STEP.min) * rem;
  const step = isSqueezed ? squeezedStep : isCompact ? fittingStep : usualStep;
  const isUpright = nameWidth + (NAME_GAP / 2) * rem > step;
  const heads = isUpright ? 'upright' : isCompact || step < MIN_DESCRIBED_STEP * rem ? 'named' : 'described';
  const headsHeight = isUpright
    ? Math.min(HEADS.maxUpright * rem, fittingStep)
    : (heads === 'named' ? HEADS.compact : HEADS.usual) * rem;
  const laneWidths = divideRoom(nameWidths.length, Math.floor((width * LANES_PART) / step), preferred).map(
    (part) => part * step,
  );
  let right = left;
  const lanes = laneWidths.map((laneWidth) => (right += laneWidth) - laneWidth / 2);
  const textLeft = right + 0.6 * rem;
  const room = width - textLeft - 1.2 * rem;
  return { rem, width, height: height - headsHeight, lanes, laneWidths, step, heads, headsHeight, textLeft, room };
}

/** Returns the width of each lane, as a part of a full one. */
function divideRoom(count: number, fitting: number, preferred: readonly number[]): number[] {
  const all = [...Array(count).keys()];
  if (count <= fitting + SHARED_LANES) return all.map(() => 1);
  const full = [...new Set([...preferred, ...all])].slice(0, Math.max(0, fitting - SHARED_LANES));
  return all.map((lane) => (full.includes(lane) ? 1 : SHARED_LANES / (count - full.length)));
}
