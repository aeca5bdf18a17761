import { describe, expect, it } from 'vitest';
import type { OverviewEvent, RunOverview } from '@barksim/debugger';
import {
  arrangeRows,
  chooseEvents,
  describeGap,
  findLastAtMost,
  findOpening,
  lineOf,
  type Level,
} from '../src/page/rows.ts';

/** A run of eight events. Event 7 is the violation, and event 3 led to it through event 5. */
const RUN: RunOverview = {
  nodeNames: ['n1', 'n2'],
  replicas: [],
  holdings: [],
  operations: [],
  splits: [],
  storyNodes: [],
  lastSent: [],
  events: Array.from({ length: 8 }, (_, index): OverviewEvent => {
    const cause = new Map([
      [7, 5],
      [5, 3],
    ]).get(index);
    return {
      index,
      atMicros: index * 100,
      kind: index % 2 === 0 ? 'sync' : 'message',
      sentences: [{ text: `n1 does ${index}` }],
      isMinor: true,
      losses: [],
      routineLosses: [],
      ...(cause !== undefined && { cause }),
      ...(index === 2 && { story: [{ text: 'n2 votes for n1' }] }),
    };
  }),
  phases: [[], []],
  faults: [],
  activity: { calls: [], output: [], crashes: [], exits: [] },
  violation: { property: 'p', expected: 'a', seen: 'b', eventIndex: 7, atMicros: 700, nodes: [] },
  endMicros: 700,
};

function shownAt(level: Level, query = '', opened: readonly number[] = []): number[] {
  const isShown = chooseEvents(RUN, { level, query, opened: new Set(opened) });
  return RUN.events.flatMap(({ index }) => (isShown[index] === true ? [index] : []));
}

describe('the visible events', () => {
  it.each([
    { level: 'story', shown: [2, 7] },
    { level: 'causes', shown: [2, 3, 5, 7] },
    { level: 'all', shown: [0, 1, 2, 3, 4, 5, 6, 7] },
  ] as const)('are $shown at the $level level', ({ level, shown }) => {
    expect(shownAt(level)).toEqual(shown);
  });

  it('contain all search terms, in any order', () => {
    expect(shownAt('story', 'N1 vote')).toEqual([2]);
    expect(shownAt('story', '#4')).toEqual([4]);
  });

  it('include events that the user expanded', () => {
    expect(shownAt('story', '', [4])).toEqual([2, 4, 7]);
  });
});

describe('rows', () => {
  const isShown = chooseEvents(RUN, { level: 'story', query: '', opened: new Set() });
  const rows = arrangeRows(isShown, 20, 5);

  it('cover all events after the start, and are contiguous', () => {
    expect(rows.map(({ first, last, top }) => [first, last, top])).toEqual([
      [1, 1, 0],
      [2, 2, 5],
      [3, 6, 25],
      [7, 7, 30],
    ]);
  });

  it('are found by their position', () => {
    expect([0, 24, 25, 1_000].map((y) => findLastAtMost(rows, y, ({ top }) => top))).toEqual([0, 1, 2, 3]);
  });

  it('summarize the events in a gap', () => {
    expect(describeGap(RUN.events, rows[2]!)).toBe('4 events: 2 message, 2 sync');
  });
});

it("a row's line starts with the main change, and is only abbreviated as far as necessary", () => {
  const abbreviations = [
    { long: ' {term: 4}', short: '' },
    { long: ' of term 2', short: '' },
  ];
  const sentences = [
    { node: 'n2', text: 'n2 records an ack', importance: 1 },
    { node: 'n2', text: 'n2 handles ack {term: 4}: commits entry 2 of term 2', importance: 2, abbreviations },
  ];
  expect(lineOf(sentences, ({ length }) => length <= 45)).toBe(
    'n2 handles ack: commits entry 2 of term 2; records an ack',
  );
});

describe('the initial scroll position', () => {
  const rows = arrangeRows(
    Array.from({ length: 100 }, () => true),
    10,
    5,
  );
  const inView = (positions: readonly number[]): number[] => {
    const top = findOpening(rows, positions, 200);
    return positions.filter((position) => position * 10 >= top && position * 10 + 10 <= top + 200);
  };

  it('shows the focus, the competing read and the violation if they fit', () => {
    expect(inView([50, 45, 64])).toEqual([50, 45, 64]);
  });

  it('prefers the competing read to the violation if only one fits', () => {
    expect(inView([50, 40, 65])).toEqual([50, 40]);
  });
});
