import { describe, expect, it } from 'vitest';
import type { RunOverview } from '@barksim/debugger';
import type { Replica, ReplicaLog } from '@barksim/sim-core';
import { cellAt, chooseColumns, hasLost, rowsAt } from '../src/page/grids/logs.ts';
import { describeCuts } from '../src/page/sides.ts';

/** A snapshot up to entry 4, followed by entries 5 to 900 from term 1 and 901 to 903 from term 3. */
const LONG: ReplicaLog = {
  firstIndex: 5,
  spans: [
    [1, 900],
    [3, 903],
  ],
  commitIndex: 901,
  snapshotIndex: 4,
  storedIndex: 902,
};

describe('the log grid', () => {
  it('distinguishes snapshotted, committed and unpersisted entries', () => {
    expect([4, 901, 902, 903, 904].map((index) => cellAt(LONG, index))).toEqual([
      { kind: 'snapshot' },
      { kind: 'entry', term: 3, isCommitted: true, isStored: true },
      { kind: 'entry', term: 3, isCommitted: false, isStored: true },
      { kind: 'entry', term: 3, isCommitted: false, isStored: false },
      { kind: 'none' },
    ]);
  });

  it('folds only identical columns, and never a marked index', () => {
    const short: ReplicaLog = { firstIndex: 1, spans: [[1, 300]], commitIndex: 300 };
    const columns = chooseColumns([LONG, short], [500], 14).map(({ first, last }) => `${first}-${last}`);
    expect(columns.join(' ')).toBe('1-4 5-300 301-499 500-500 501-898 899-899 900-900 901-901 902-902 903-903');
  });

  it('shows a vote that a node lost in a restart', () => {
    const voter: Replica = { role: 'follower', term: 2, vote: 'n2' };
    const changes = [voter, null, { ...voter, vote: null }].map((replica, at) => ({ since: 10 * at, replica }));
    const run = { replicas: [changes] } as unknown as RunOverview;
    const rows = [5, 10, 20, 21].map((index) => rowsAt(run, index)[0]!);
    expect(rows.map((row) => [row.replica?.vote, hasLost(row)])).toEqual([
      ['n2', false],
      [undefined, false],
      [null, true],
      [null, false],
    ]);
  });

  it('describes which direction a partition blocks', () => {
    const sides = [[0], [1, 2]];
    expect(describeCuts({ since: 0, sides, cuts: [[1, 0]] })).toBe('B cannot reach A');
  });
});
