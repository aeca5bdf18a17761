/** Computes the event list's rows. Each row is either a visible event or a collapsed range of hidden events. */
import { countLeading } from '@barksim/checkers/internal';
import { counted } from '@barksim/sim-core';
import {
  abbreviate,
  byImportance,
  inWords,
  joinSentences,
  type EventSentence,
  type OverviewEvent,
  type RunCall,
  type RunOverview,
} from '@barksim/debugger';

/** Which events to show: those that explain the violation (`story`), those plus their causes, or all of them. */
export type Level = 'story' | 'causes' | 'all';

export interface Row {
  /** Positions in `RunOverview.events`. They differ only if the row collapses a range of hidden events. */
  readonly first: number;
  readonly last: number;
  readonly isGap: boolean;
  /** Offset from the top of the list, in pixels. */
  readonly top: number;
  readonly height: number;
}

export interface Choice {
  readonly level: Level;
  /** If not empty, only events that contain these words are shown. */
  readonly query: string;
  /** Indexes of events whose calls, output or files match the query. They are shown even if their own text doesn't. */
  readonly found?: ReadonlySet<number>;
  /** Positions of hidden events that the user has revealed. They are shown regardless of `level` and `query`. */
  readonly opened: ReadonlySet<number>;
  /** Indexes of the events highlighted as the report's `look at`. They are shown at every `level`. */
  readonly marked?: readonly number[];
}

/** When the page opens, this fraction of the unused viewport height goes above the highlighted events. */
const LEAD_FRACTION = 0.75;

/** Returns one flag per event, indicating whether the event is visible. */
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
    // Causes precede their effects, so a single backward pass finds them all.
    for (let position = events.length - 1; position > 0; position -= 1) {
      const { cause } = events[position]!;
      if (isShown[position] === true && cause !== undefined && cause > first) isShown[cause - first] = true;
    }
  }
  for (const position of opened) isShown[position] = true;
  return isShown;
}

/** Returns an event's description, one sentence per line. With `prefersStory`, uses the story's wording if any. */
export function textOf({ sentences, story }: OverviewEvent, prefersStory = false): string {
  return ((prefersStory ? story : undefined) ?? sentences).map(inWords).join('\n');
}

/**
 * Returns the sentences for an event's row. At the `story` level, these are from the failure report, unless only the
 * event's regular description matches the search.
 */
export function rowSentencesOf(event: OverviewEvent, level: Level, words: readonly string[]): readonly EventSentence[] {
  const isOnlyPlainMatch = !containsAll(textOf(event, true), words) && containsAll(textOf(event), words);
  return (level === 'story' && !isOnlyPlainMatch ? event.story : undefined) ?? event.sentences;
}

/**
 * Returns a row's single line. It starts with the most important sentence, abbreviated until its text `fits`. The
 * remarks and the other sentences follow, and the style sheet clips whatever is too long.
 */
export function lineOf(sentences: readonly EventSentence[], fits: (text: string) => boolean): string {
  const sorted = byImportance(sentences.map((sentence) => sentence.parts ?? sentence));
  return joinSentences(sorted.map((sentence) => abbreviate(sentence, ({ text }) => fits(text))));
}

function contentOf(event: OverviewEvent): string {
  const { index, kind, type = '', arrival, story = [] } = event;
  return `#${index} ${kind} ${type} ${arrival?.name ?? ''} ${textOf(event)} ${story.map(inWords).join('\n')}`;
}

/** Splits a search query into lowercase words. */
export function wordsOf(query: string): string[] {
  return query.toLowerCase().split(/\s+/).filter(Boolean);
}

export function containsAll(text: string, words: readonly string[]): boolean {
  const content = text.toLowerCase();
  return words.every((word) => content.includes(word));
}

/**
 * Lays out one row per visible event, and one per range of hidden events. If the first event (usually the start of the
 * run) is hidden, it isn't counted in any range.
 */
export function arrangeRows(isShown: readonly boolean[], eventHeight: number, gapHeight: number): readonly Row[] {
  const rows: Row[] = [];
  let top = 0;
  const add = (first: number, last: number, isGap: boolean, height: number): void => {
    rows.push({ first, last, isGap, top, height });
    top += height;
  };
  for (let position = 0; position < isShown.length; position += 1) {
    if (isShown[position] === true) {
      add(position, position, false, eventHeight);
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
 * Returns the initial scroll offset. It shows the first of `positions`, plus as many of the others as fit. Most of the
 * remaining space goes to the rows that lead up to them.
 */
export function findOpening(rows: readonly Row[], positions: readonly number[], height: number): number {
  let top = Infinity;
  let bottom = -Infinity;
  for (const position of positions) {
    const row = rows[findLastAtMost(rows, position, ({ first }) => first)]!;
    const newTop = Math.min(top, row.top);
    const newBottom = Math.max(bottom, row.top + row.height);
    if (top === Infinity || newBottom - newTop <= height) {
      top = newTop;
      bottom = newBottom;
    }
  }
  const earliest = top - Math.max(0, height - (bottom - top)) * LEAD_FRACTION;
  return rows.find((row) => row.top >= earliest)!.top;
}

/** Returns the list's height, padded so that the topmost visible row isn't clipped when scrolled to the end. */
export function listHeightOf(rows: readonly Row[], viewHeight: number): number {
  const last = rows.at(-1);
  const whole = last === undefined ? 0 : last.top + last.height;
  const first = rows.find(({ top }) => top >= whole - viewHeight);
  return first === undefined ? whole : first.top + viewHeight;
}

/** Returns the index of the last item whose key is at most `wanted`, or 0. The items must be sorted by key. */
export function findLastAtMost<T>(items: readonly T[], wanted: number, keyOf: (item: T) => number): number {
  return Math.max(0, countLeading(items.length, (at) => keyOf(items[at]!) <= wanted) - 1);
}

const MAX_KINDS = 3;

/** Summarizes a service's hidden events, as in `11 events, 2 requests`. Packet and timer counts would be noise. */
export function describeServiceGap(
  events: readonly OverviewEvent[],
  { first, last }: Row,
  calls: readonly RunCall[],
): string {
  const from = events[first]!.index;
  const to = events[last]!.index;
  const requests = calls.filter(({ start }) => start.eventIndex >= from && start.eventIndex <= to).length;
  return counted(to - from + 1, 'event') + (requests === 0 ? '' : `, ${counted(requests, 'request')}`);
}

/** Summarizes hidden events by type, as in `2 sync` or `11 events: 5 heartbeat, 3 sync, 2 vote, …`. */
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
