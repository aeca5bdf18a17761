import { describe, expect, it } from 'vitest';
import type { NodeProgram } from '../../src/index.ts';
import { ScriptedHost, ScriptedNode } from '../../src/testing/index.ts';

type Message = { readonly type: 'add'; readonly amount: number } | { readonly type: 'total'; readonly total: number };
type Timer = { readonly type: 'report' } | { readonly type: 'stored' };
interface State {
  total: number;
  storedCount: number;
}

/** Adds up numbers in a log. Replies once the sum is durable. */
const adder: NodeProgram<State, Message, Timer, { readonly start: number }> = {
  kind: 'adder',
  messageTypes: ['add', 'total'],
  timerTypes: ['report', 'stored'],
  format: (disk, _id, { start }) => void disk.log<number>('amounts').append(start),
  start(host) {
    const log = host.disk.log<number>('amounts');
    let total = 0;
    for (let index = log.firstIndex; index <= log.lastIndex; index += 1) total += log.get(index);
    host.after(1_000, { type: 'report' });
    return { total, storedCount: 0 };
  },
  onMessage(state, message, from, host) {
    if (message.type !== 'add') return;
    host.disk.log<number>('amounts').append(message.amount);
    state.total += message.amount;
    host.sendWhenDurable(from, { type: 'total', total: state.total });
    host.whenDurable({ type: 'stored' });
  },
  onTimer(state, timer, host) {
    if (timer.type === 'stored') state.storedCount += 1;
    else host.send(9, { type: 'total', total: state.total });
  },
};

describe('a scripted node', () => {
  it('holds a message until the test completes the sync', () => {
    const node = new ScriptedNode(adder, { start: 10 });
    node.receive(3, { type: 'add', amount: 5 });
    expect(node.host.sent).toEqual([]);
    node.endSync();
    expect(node.host.sent).toEqual([{ to: 3, message: { type: 'total', total: 15 } }]);
    expect(node.state.storedCount).toBe(1);
  });

  it('loses the writes since the last sync when it restarts', () => {
    const node = new ScriptedNode(adder, { start: 10 });
    node.receive(3, { type: 'add', amount: 5 });
    node.endSync();
    node.receive(3, { type: 'add', amount: 100 });
    node.restart();
    expect(node.state.total).toBe(15);
    expect([...node.host.timers.values()]).toEqual([{ timer: { type: 'report' }, dueMicros: 1_000 }]);
    node.endSync();
    expect(node.host.sent).toHaveLength(1);
  });

  it('fires a pending timer once', () => {
    const node = new ScriptedNode(adder, { start: 10 }, 4);
    node.fire('report');
    expect(node.host.sent).toEqual([{ to: 9, message: { type: 'total', total: 10 } }]);
    expect(() => node.fire('report')).toThrow('no timer report is pending; there are no timers');
  });

  it('stops if a sync fails and the program does not handle it', () => {
    const node = new ScriptedNode(adder, { start: 10 });
    node.receive(3, { type: 'add', amount: 5 });
    expect(() => node.failSync()).toThrow('EIO on sync');
    node.restart();
    expect(node.state.total).toBe(10);
  });

  it('calls onSyncFailed if the program defines it', () => {
    const retrying = { ...adder, onSyncFailed: (state: State) => void (state.total = -1) };
    const node = new ScriptedNode(retrying, { start: 10 });
    node.receive(3, { type: 'add', amount: 5 });
    node.failSync();
    expect(node.state.total).toBe(-1);
    node.endSync();
    expect(node.host.sent).toEqual([]);
  });
});

describe('a scripted host', () => {
  it('lets the test set its clocks', () => {
    const host = new ScriptedHost();
    host.monotonicMicros = 500;
    host.wallOffsetMicros = 1_000_000;
    expect([host.clock.monotonic(), host.clock.wall()]).toEqual([500, 1_000_500]);
    const timer = host.after(10, { type: 'retry' });
    host.monotonicMicros = 505;
    host.resetTimer(timer, 10);
    expect(host.timers.get(timer)).toEqual({ timer: { type: 'retry' }, dueMicros: 515 });
  });

  it('returns scripted random numbers, falling back to the middle of the range', () => {
    const { random } = new ScriptedHost();
    random.choose(7, 1, 0, 2);
    expect([random.int(1, 10), random.chance(1), random.chance(999_999), random.pick(['a', 'b', 'c'])]).toEqual([
      7,
      true,
      false,
      'c',
    ]);
    expect([random.int(1, 10), random.chance(1), random.pick(['a', 'b', 'c'])]).toEqual([5, false, 'b']);
    random.choose(11);
    expect(() => random.int(1, 10)).toThrow(
      'the test chose 11 for random.int(1, 10): expected an integer from 1 to 10',
    );
  });

  it('stores files, and drops unsynced bytes on power loss', () => {
    const { disk } = new ScriptedHost();
    disk.file('data').write(0, Uint8Array.of(1, 2));
    disk.endSync();
    disk.file('data').write(2, Uint8Array.of(3));
    disk.losePower();
    expect(disk.file('data').read(0, 10)).toEqual(Uint8Array.of(1, 2));
  });

  it('makes a damaged record unreadable', () => {
    const { disk } = new ScriptedHost();
    disk.log('wal').append('a');
    disk.endSync();
    disk.damageRecord('wal', 1, 'ECORRUPT');
    expect(() => disk.log('wal').get(1)).toThrow("ECORRUPT on read of log 'wal', record 1");
  });

  it('records operations with their outcomes', () => {
    const host = new ScriptedHost();
    const id = host.history.invoke({ f: 'get', key: 'a' });
    host.history.invoke({ f: 'get', key: 'b' });
    host.history.ok(id, 3);
    expect(host.operations).toMatchObject([
      { operation: { f: 'get', key: 'a' }, outcome: 'ok', result: 3 },
      { operation: { f: 'get', key: 'b' }, outcome: 'open' },
    ]);
    host.crash();
    expect(host.operations.map(({ outcome }) => outcome)).toEqual(['ok', 'unknown']);
  });

  it('fails the test if the program reports a violation', () => {
    const { probe } = new ScriptedHost();
    expect(() => probe.always(false, 'adder/positive', 'a positive sum', '-3')).toThrow(
      'violation of adder/positive: expected a positive sum; seen: -3',
    );
  });

  it('throws if a program mutates a message after sending it', () => {
    const host = new ScriptedHost<{ type: 'list'; items: number[] }>();
    const items = [1];
    host.send(1, { type: 'list', items });
    expect(() => items.push(2)).toThrow(TypeError);
  });
});
