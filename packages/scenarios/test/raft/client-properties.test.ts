import type { LogEntry } from '@barksim/barkfs-nodes/raft';
import type { OperationRecord } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import * as names from '../../src/raft/properties/property-names.ts';
import { FakeCluster, noOp, put } from './fake-view.ts';
import { applied, committed, replicated } from './replicated-cluster.ts';

describe('state machines', () => {
  it(`${names.STORES_AGREE}: a store differs from the others after an operation`, () => {
    const cluster = committed(noOp(1), put(1, 1));
    cluster.touch(1, { commitIndex: 2, lastApplied: 2, ...applied([put(1, 1)]), machine: { values: [8] } });
    expect(cluster.properties).toEqual([names.STORES_AGREE]);
  });

  it(`${names.EXACTLY_ONCE}: an operation takes effect twice`, () => {
    const entries = [noOp(1), put(1, 1), put(1, 2), put(1, 1)];
    const cluster = replicated(...entries);
    cluster.touch(0, {
      commitIndex: 4,
      lastApplied: 4,
      machine: { values: [1] },
      sessions: [{ session: 1, sequence: 2, result: null }],
    });
    expect(cluster.properties).toEqual([names.EXACTLY_ONCE]);
  });

  it(`${names.EXACTLY_ONCE}: a session does not record an executed operation`, () => {
    const cluster = committed(noOp(1), put(1, 1));
    cluster.touch(1, {
      commitIndex: 2,
      lastApplied: 2,
      machine: { values: [1] },
      sessions: [{ session: 0, sequence: 0, result: null }],
    });
    expect(cluster.properties).toEqual([names.EXACTLY_ONCE]);
  });

  it(`${names.SNAPSHOT_SOUND}: an installed snapshot lacks the client sessions`, () => {
    const cluster = committed(noOp(1), put(1, 1));
    const installed = { currentTerm: 1, baseIndex: 2, baseTerm: 1, snapshotIndex: 2, commitIndex: 2, lastApplied: 2 };
    cluster.touch(3, { ...installed, ...applied([put(1, 1)]) });
    expect(cluster.violations).toEqual([]);
    cluster.touch(4, { ...installed, machine: { values: [1] } });
    expect(cluster.properties).toEqual([names.SNAPSHOT_SOUND]);
  });
});

describe('raft/C1-linearizable', () => {
  function start(cluster: FakeCluster, client: number, invokedOrder: number, operation: object): OperationRecord {
    const record: OperationRecord = {
      id: cluster.history.invokedCount + 1,
      client,
      operation,
      invokedAtMicros: 0,
      invokedOrder,
      outcome: 'open',
      result: undefined,
      returnedAtMicros: 0,
      returnedEventIndex: 0,
      returnedOrder: 0,
    };
    cluster.history.invokedCount += 1;
    cluster.history.operations.push(record);
    cluster.observer.afterEvent(client);
    return record;
  }

  function complete(cluster: FakeCluster, record: OperationRecord, returnedOrder: number, result: unknown): void {
    Object.assign(record, { outcome: 'ok', returnedOrder, result });
    cluster.history.ended.push(record);
    cluster.history.endedCount += 1;
    cluster.observer.afterEvent(record.client);
  }

  /** Client 5 has completed a write. */
  function written(): FakeCluster {
    const cluster = new FakeCluster();
    const write = start(cluster, 5, 1, put(1, 1).command as object);
    cluster.elect(0, 1);
    commit(cluster, put(1, 1));
    complete(cluster, write, 2, null);
    return cluster;
  }

  const get = { f: 'get', key: 0, session: 1, sequence: 1 };

  it('holds if every reply follows from the log', () => {
    const cluster = written();
    const read = start(cluster, 6, 3, get);
    commit(cluster, put(1, 1), { term: 1, client: 6, session: 1, sequence: 1, command: get, stampMicros: 0 });
    complete(cluster, read, 4, 1);
    expect(cluster.violations).toEqual([]);
  });

  it('is violated by a read that misses a completed write', () => {
    const cluster = written();
    const read = start(cluster, 6, 3, get);
    complete(cluster, read, 4, null);
    expect(cluster.properties).toEqual([names.LINEARIZABLE, names.READ_FRESHNESS]);
  });

  it(`${names.READ_FRESHNESS}: a read returns a value that was overwritten before it started`, () => {
    const cluster = written();
    const second = start(cluster, 5, 3, put(1, 2).command as object);
    commit(cluster, put(1, 1), put(1, 2));
    complete(cluster, second, 4, null);
    const early = start(cluster, 6, 5, get);
    complete(cluster, early, 6, 2);
    expect(cluster.violations).toEqual([]);
    const stale = start(cluster, 6, 7, { ...get, sequence: 2 });
    complete(cluster, stale, 8, 1);
    expect(cluster.properties).toContain(names.READ_FRESHNESS);
    expect(cluster.violations.at(-1)!.seen).toBe('c2 read 1');
  });

  it(`${names.DURABILITY}: at the end, a store lacks an acknowledged write`, () => {
    const cluster = written();
    cluster.observer.atTheEnd!();
    expect(cluster.violations).toEqual([]);
    cluster.states[0]!.machine = { values: [] };
    cluster.observer.atTheEnd!();
    expect(cluster.properties).toEqual([names.DURABILITY]);
  });

  it('holds for a read that sees a write in progress, even though the log order does not explain it', () => {
    const cluster = new FakeCluster();
    const write = start(cluster, 5, 1, put(1, 1).command as object);
    const read = start(cluster, 6, 2, get);
    complete(cluster, read, 3, 1);
    complete(cluster, write, 4, null);
    expect(cluster.violations).toEqual([]);
    expect(cluster.inconclusive).toEqual([]);
  });

  function commit(cluster: FakeCluster, ...entries: LogEntry[]): void {
    for (const node of [0, 1, 2]) {
      if (node !== 0) cluster.states[node]!.currentTerm = 1;
      cluster.disks[node]!.entries = entries;
      cluster.touch(node, { log: entries });
    }
    const sessions = [5, 6].flatMap((client) => {
      const last = entries.filter((entry) => entry.client === client).at(-1);
      return last === undefined ? [] : [{ session: 1, sequence: last.sequence, result: client === 5 ? null : 1 }];
    });
    const values = [entries.filter(({ client }) => client === 5).at(-1)!.sequence];
    cluster.touch(0, { commitIndex: entries.length, lastApplied: entries.length, machine: { values }, sessions });
  }
});
