import { describe, expect, it } from 'vitest';
import { tableAt } from '../src/page/grids/holdings.ts';

const chunk = (handle: number, version: number) => ({ item: `chunk ${handle}`, version });

/** Node 0 reports no holdings until event 5, which is also when node 2 adopts a new version. */
const RUN = {
  holdings: [
    [
      { since: 0, holdings: null },
      { since: 5, holdings: [] },
    ],
    [{ since: 0, holdings: [chunk(10, 1), chunk(9, 1)] }],
    [
      { since: 0, holdings: [chunk(9, 1)] },
      { since: 5, holdings: [chunk(9, 2)] },
    ],
  ],
};

describe('the table of versioned items', () => {
  it('sorts items numerically, and lists only nodes that report holdings at the event', () => {
    expect(tableAt(RUN, 4)).toMatchObject({ items: ['chunk 9', 'chunk 10'], rows: [{ node: 1 }, { node: 2 }] });
  });

  it('marks outdated versions, and highlights a change only in the event that made it', () => {
    const firstColumn = (index: number): unknown[] => tableAt(RUN, index).rows.map(({ cells }) => cells[0]);
    expect(firstColumn(5)).toMatchObject([
      undefined,
      { isBehind: true, isChanged: false },
      { isBehind: false, isChanged: true },
    ]);
    expect(firstColumn(6)[2]).toMatchObject({ version: 2, isChanged: false });
  });
});
