/** Draws the lane diagram in an event's row: one column per node, with arrows for delivered and lost messages. */
import type { RunEvent } from '../model/run-event.ts';
import type { Palette } from '../rendering/palette.ts';

const MIN_LANE_WIDTH = 3;
/** The default lane width. Lanes are widened only to fit long node names. */
const USUAL_LANE_WIDTH = 7;
const MAX_LANE_WIDTH = 10;
/** Minimum number of terminal columns to leave for the event descriptions. */
const MIN_TEXT_WIDTH = 30;

type Paint = (text: string) => string;

export class Lanes {
  readonly #nodes: readonly string[];
  readonly #palette: Palette;
  /** The width of each lane, or 0 if there is no room for lanes. */
  readonly #laneWidth: number;

  /** `width` is the number of terminal columns that the diagram and the event descriptions share. */
  constructor(nodes: readonly string[], palette: Palette, width: number) {
    const room = Math.floor(Math.min(width / 2, width - MIN_TEXT_WIDTH) / nodes.length);
    this.#nodes = nodes;
    this.#palette = palette;
    const wanted = Math.max(USUAL_LANE_WIDTH, ...nodes.map((name) => name.length + 1));
    this.#laneWidth = room < MIN_LANE_WIDTH ? 0 : Math.min(MAX_LANE_WIDTH, wanted, room);
  }

  get width(): number {
    return this.#nodes.length * this.#laneWidth;
  }

  get heading(): string {
    if (this.#laneWidth === 0) return '';
    return this.#nodes
      .map((name) => {
        const short = abbreviate(name, this.#laneWidth - 1);
        const left = Math.max(0, this.#middle - Math.floor((short.length - 1) / 2));
        return (' '.repeat(left) + short).padEnd(this.#laneWidth);
      })
      .join('');
  }

  get #middle(): number {
    return (this.#laneWidth - 1) >> 1;
  }

  #columnOf(node: string | undefined): number {
    const lane = this.#nodes.indexOf(node ?? '');
    return lane < 0 ? -1 : lane * this.#laneWidth + this.#middle;
  }

  draw({ kind, node, arrival, losses, targets = [] }: RunEvent): string {
    const { faint, bad, type, strong } = this.#palette;
    const signs = new Array<string>(this.width).fill(' ');
    const paints = new Array<Paint | undefined>(this.width);
    const put = (column: number, sign: string, paint: Paint | undefined): void => {
      if (column < 0 || column >= this.width) return;
      signs[column] = sign;
      paints[column] = paint;
    };
    if (this.#laneWidth > 0) for (const name of this.#nodes) put(this.#columnOf(name), '│', faint);
    const at = this.#columnOf(node);
    const from = this.#columnOf(arrival?.from);
    if (from >= 0 && at >= 0 && from !== at) {
      const step = Math.sign(at - from);
      for (let column = from + step; column !== at; column += step)
        put(column, signs[column] === '│' ? '┼' : '─', undefined);
      put(from, step > 0 ? '├' : '┤', undefined);
      put(at - step, step > 0 ? '▶' : '◀', undefined);
    }
    for (const loss of losses) {
      const start = this.#columnOf(loss.from);
      const step = Math.sign(this.#columnOf(loss.to) - start);
      // Don't draw over the delivered message's arrow.
      if (start < 0 || signs[start + step] !== ' ') continue;
      if (this.#laneWidth > MIN_LANE_WIDTH) put(start + step, '─', bad);
      put(start + step * (this.#laneWidth > MIN_LANE_WIDTH ? 2 : 1), '×', bad);
    }
    put(at, '●', strong);
    for (const target of targets) put(this.#columnOf(target), kind === 'fault' ? '◆' : '◇', type);
    return signs.map((sign, column) => paints[column]?.(sign) ?? sign).join('');
  }
}

/** Shortens `client12` to `cli12`, or `c12`. */
function abbreviate(name: string, width: number): string {
  if (name.length <= width) return name;
  const [digits] = /\d*$/.exec(name) as unknown as [string];
  return name.slice(0, Math.max(1, width - digits.length)) + digits.slice(0, width - 1);
}
