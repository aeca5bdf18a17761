/** The rows of a run: shown events, and gaps that stand for the events between them. */
import { counted } from '@barksim/sim-core';
import { inWords, type OverviewEvent, type RunCall, type RunOverview } from '@barksim/debugger';

/** `causes`: the events of the story, and those that led to them. */
export type Level = 'story' | 'causes' | 'all';

export interface Row {
  /** Positions in `RunOverview.events`. Both are the same unless the row is a gap. */
  readonly first: number;
  readonly last: number;
  readonly isGap: boolean;
  /** In pixels, from the top of the list. */
  readonly top: number;
  readonly height: number;
}

export interface Choice {
  readonly level: Level;
  /** If not empty, only events that contain these words are shown. */
  readonly query: string;
  /** Indexes of further events that match the query, because their calls, output or files do. */
  readonly found?: ReadonlySet<number>;
  /** Positions of further events that are shown. */
  readonly opened: ReadonlySet<number>;
  /** Indexes of the events that the story points at, even if it has no line about them. */
  readonly marked?: readonly number[];
}

/** The part of the free room that lies above the events at which the page opens. */
const LEAD_PART = 0.75;

/** Returns for each event whether it has a row. */
export function chooseEvents(
  { events, violation }: RunOverview,
  { level, query, found, opened, marked = [] }: Choice,
): readonly boolean[] {
  const words = wordsOf(query);
  const first = events[0]?.index ?? 0;
  const isShown =
    words.length > 0
      ? events.map((event) => found?.has(event.index) === true || containsAll(contentOf(event), words))
      : events.map(
          ({ index, story }) =>
            level === 'all' || story !== undefined || index === violation?.eventIndex || marked.includes(index),
        );
  if (words.length === 0 && level === 'causes') {
    // Causes precede their effects.
    for (let position = events.length - 1; position > 0; position -= 1) {
      const { cause } = events[position]!;
      if (isShown[position] === true && cause !== undefined && cause > first) isShown[cause - first] = true;
    }
  }
  for (const position of opened) isShown[position] = true;
  return isShown;
}

/** Returns the sentences of an event, each on a line. Those of the story may differ. */
export function textOf({ sentences, story }: OverviewEvent, tellsStory = false): string {
  return ((tellsStory ? story : undefined) ?? sentences).map(inWords).join('\n');
}

/** Returns the text of an event's row. The sentences of the story stay in a search, unless only the others match. */
export function rowTextOf(event: OverviewEvent, level: Level, words: readonly string[]): string {
  const [told, plain] = [textOf(event, level === 'story'), textOf(event)];
  return containsAll(told, words) || !containsAll(plain, words) ? told : plain;
}

function contentOf(event: OverviewEvent): string {
  const { index, kind, type = '', arrival, story = [] } = event;
  return `#${index} ${kind} ${type} ${arrival?.name ?? ''} ${textOf(event)} ${story.map(inWords).join('\n')}`;
}

/** Returns the words of a search in lower case. */
export function wordsOf(query: string): string[] {
  return query.toLowerCase().split(/\s+/).filter(Boolean);
}

export function containsAll(text: string, words: readonly string[]): boolean {
  const content = text.toLowerCase();
  return words.every((word) => content.includes(word));
}

/** `heightOf` returns the height of an event's row. The start of the run has no gap. */
export function arrangeRows(
  isShown: readonly boolean[],
  heightOf: (position: number) => number,
  gapHeight: number,
): readonly Row[] {
  const rows: Row[] = [];
  let top = 0;
  const add = (first: number, last: number, isGap: boolean, height: number): void => {
    rows.push({ first, last, isGap, top, height });
    top += height;
  };
  for (let position = 0; position < isShown.length; position += 1) {
    if (isShown[position] === true) {
      add(position, position, false, heightOf(position));
      continue;
    }
    if (position === 0) continue;
    const first = position;
    while (position + 1 < isShown.length && isShown[position + 1] !== true) position += 1;
    add(first, position, true, gapHeight);
  }
  return rows;
}

/**
 * Returns the top of the part of the list that is in view at first. It has the first of the `positions`, and as many of
 * the others as fit. Most of the remaining room goes to the rows that lead to them.
 */
export function findOpening(rows: readonly Row[], positions: readonly number[], height: number): number {
  let [top, bottom] = [Infinity, -Infinity];
  for (const position of positions) {
    const row = rows[findLastAtMost(rows, position, ({ first }) => first)]!;
    const [wider, lower] = [Math.min(top, row.top), Math.max(bottom, row.top + row.height)];
    if (top === Infinity || lower - wider <= height) [top, bottom] = [wider, lower];
  }
  const earliest = top - Math.max(0, height - (bottom - top)) * LEAD_PART;
  return rows.find((row) => row.top >= earliest)!.top;
}

/** Returns the height of all rows, and a little more, so that no row is cut at the top when the list shows its end. */
export function listHeightOf(rows: readonly Row[], viewHeight: number): number {
  const last = rows.at(-1);
  const whole = last === undefined ? 0 : last.top + last.height;
  const first = rows.find(({ top }) => top >= whole - viewHeight);
  return first === undefined ? whole : first.top + viewHeight;
}

/** Returns the index of the last item whose key is at most `wanted`, or 0. The keys must increase. */
export function findLastAtMost<T>(items: readonly T[], wanted: number, keyOf: (item: T) => number): number {
  let low = 0;
  let high = items.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (keyOf(items[middle]!) <= wanted) low = middle;
    else high = middle - 1;
  }
  return low;
}

const MAX_KINDS = 3;

/** For a service, whose packets and timers mean little to the reader. Such as `11 events, 2 requests`. */
export function describeServiceGap(
  events: readonly OverviewEvent[],
  { first, last }: Row,
  calls: readonly RunCall[],
): string {
  const [from, to] = [events[first]!.index, events[last]!.index];
  const requests = calls.filter(({ start }) => start.eventIndex >= from && start.eventIndex <= to).length;
  return counted(to - from + 1, 'event') + (requests === 0 ? '' : `, ${counted(requests, 'request')}`);
}

/** Such as `2 sync`, or `11 events: 5 heartbeat, 3 sync, 2 vote, …`. */
export function describeGap(events: readonly OverviewEvent[], { first, last }: Row): string {
  const counts = new Map<string, number>();
  for (let position = first; position <= last; position += 1) {
    const { kind, type = kind } = events[position]!;
    const name = kind === 'heal' ? `end of ${type}` : type;
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  const kinds = [...counts].sort(([, a], [, b]) => b - a);
  const listed = kinds.slice(0, MAX_KINDS).map(([name, count]) => `${count} ${name}`);
  if (kinds.length > MAX_KINDS) listed.push('…');
  const text = listed.join(', ');
  return kinds.length === 1 ? text : `${(last - first + 1).toLocaleString('en')} events: ${text}`;
}
