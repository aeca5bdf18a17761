import { describe, expect, it } from 'vitest';
import { sized, SLOW } from '../../../../testing/test-kit.ts';
import { DiskError, runSeed, SURVIVORS, type Fault, type Host, type RunOptions } from '../../src/index.ts';
import { loadWorld, saveWorld, WorldSource, type World } from '../../src/internal.ts';
import { fired, hostOf, note, notes, inbox, scenarioOf, worldOf } from '../support/inbox-worlds.ts';

const link = { delay: { kind: 'constant', micros: 10 } } as const;
const tick = (host: Host): void => void host.after(1_000, { type: 'Tick' });

/** Writes a cell, and then reads it every millisecond. */
const reader = inbox({
  start(host) {
    host.disk.cell('count').write(((host.disk.cell<number>('count').read() ?? 0) as number) + 1);
    tick(host);
  },
  onTimer(_state, _timer, host) {
    host.disk.cell('count').read();
    tick(host);
  },
});

describe('a disk error that a handler does not catch', () => {
  const faults: Fault[] = [
    { kind: 'disk-errors', operation: 'read', at: 10_500, until: 50_000, nodes: [0], ppm: 1_000_000 },
  ];

  it('restarts the program with its data intact and reports no violation', () => {
    const world = worldOf({ programs: [reader], faults });
    world.runUntil(20_000);
    expect([world.view.isUp(0), world.view.bootCountOf(0)]).toEqual([false, 1]);
    world.runUntil(2_000_000);
    expect([world.view.isUp(0), world.view.bootCountOf(0), world.results.findings.firstViolation]).toEqual([
      true,
      2,
      null,
    ]);
    // The page cache survived the process. Nothing was ever synced.
    expect(hostOf(world, 0).disk.cell('count').read()).toBe(2);
    expect(world.results.tally.coverage.get('node/stopped-by-disk-error')).toBe(1);
    expect(world.results.tally.coverage.get('effect/disk-errors')).toBe(1);
  });

  it('is no violation as the cause of another error either', () => {
    const wrapper = inbox({
      start: tick,
      onTimer() {
        throw new Error('cannot save', { cause: new DiskError('EIO', 'write', 'log') });
      },
    });
    const world = worldOf({ programs: [wrapper] });
    world.runUntil(20_000);
    expect([world.view.isUp(0), world.results.findings.firstViolation]).toEqual([false, null]);
  });

  it('does not stop a program that catches it', () => {
    const careful = inbox({
      start: tick,
      onTimer(_state, _timer, host) {
        try {
          host.disk.cell('count').read();
          host.disk.log('wal').append('a');
        } catch (error) {
          if (!(error instanceof DiskError)) throw error;
          host.send(1, note(`${error.code} ${error.operation}: ${error.message}`));
        }
      },
    });
    const world = worldOf({
      programs: [careful, inbox()],
      link,
      faults: [{ kind: 'disk-full', at: 0, nodes: [0] }],
    });
    world.runUntil(2_000);
    expect(notes(world, 1)).toEqual(["ENOSPC write: ENOSPC on write of log 'wal'"]);
    expect([hostOf(world, 0).disk.log('wal').lastIndex, world.view.bootCountOf(0)]).toEqual([0, 1]);
  });

  it('stops the program again if it occurs at boot', () => {
    const world = worldOf({
      programs: [reader],
      faults: [{ ...faults[0], until: 2_500_000 } as Fault],
      nodes: [{ disk: { syncMinMicros: 1, syncMaxMicros: 1, restartMicros: 500_000 } }],
    });
    world.runUntil(2_400_000);
    expect([world.view.isUp(0), world.view.bootCountOf(0)]).toEqual([false, 5]);
    world.runUntil(3_200_000);
    expect(world.view.isUp(0)).toBe(true);
  });

  it('discards pending timers, open operations and messages waiting for a sync', () => {
    const holder = inbox({
      start(host) {
        host.disk.log('wal').append('a');
        host.sendWhenDurable(1, note('held'));
        host.history.invoke({ f: 'put' });
        host.after(500, { type: 'Tick' });
        host.after(600, { type: 'Alarm' });
      },
      onTimer: (_state, _timer, host) => void host.disk.log('wal').get(1),
    });
    const world = worldOf({ programs: [holder, inbox()], link, faults: [{ ...faults[0], at: 100 } as Fault] });
    world.runUntil(900_000);
    expect([notes(world, 1), fired(world, 0).length, world.nodes[0]?.awaitingSync.length]).toEqual([[], 1, 0]);
    // The operating system continues the sync.
    expect(world.view.durableDiskOf(0).logLastIndex('wal')).toBe(1);
    expect(world.history.operations.map(({ outcome }) => outcome)).toEqual(['unknown']);
  });
});

describe('a failed sync', () => {
  const faults: Fault[] = [{ kind: 'sync-fails', at: 0, until: 1_500, nodes: [0] }];
  const failing = (cache: 'kept' | 'reverted', onSyncFailed?: (state: any, error: DiskError, host: Host) => void) =>
    worldOf({
      programs: [{ ...inbox(), ...(onSyncFailed && { onSyncFailed }) }, inbox()],
      link,
      faults: [{ ...faults[0], cache } as Fault],
    });

  it('is reported to the program and drops the messages waiting for it', () => {
    const errors: string[] = [];
    const world = failing('kept', (_state, error) => void errors.push(`${error.code} on ${error.operation}`));
    const host = hostOf(world, 0);
    host.disk.log('wal').append('a');
    host.sendWhenDurable(1, note('asserts a'));
    host.whenDurable({ type: 'Saved' });
    world.runUntil(10_000);
    expect([errors, notes(world, 1), fired(world, 0)]).toEqual([['EIO on sync'], [], []]);
    expect(world.view.isUp(0)).toBe(true);
  });

  it('loses its writes permanently, although reads return them until a power loss', () => {
    const world = failing('kept', () => {});
    const { disk } = world.nodes[0]!;
    disk.log('wal').append('lost');
    disk.cell('term').write(1);
    disk.file('data').write(0, Uint8Array.from([1]));
    disk.sync();
    world.runUntil(2_000);
    disk.log('wal').append('saved');
    disk.sync();
    world.runUntil(4_000);
    expect([disk.log('wal').get(1), disk.cell('term').read(), disk.file('data').length, disk.isClean]).toEqual([
      'lost',
      1,
      1,
      true,
    ]);
    expect([disk.durable.getRecord('wal', 1), disk.durable.getRecord('wal', 2)]).toEqual([undefined, 'saved']);
    disk.losePower();
    world.isInHandler = true;
    expect(() => disk.log('wal').get(1)).toThrow("ETORN on read of log 'wal', record 1");
    expect([disk.log('wal').get(2), disk.cell('term').read(), disk.file('data').length]).toEqual([
      'saved',
      undefined,
      0,
    ]);
    world.isInHandler = false;
  });

  it('leaves no gap at the end of a log', () => {
    const world = failing('kept', () => {});
    const { disk } = world.nodes[0]!;
    disk.log('wal').append('lost');
    disk.sync();
    world.runUntil(2_000);
    disk.losePower();
    expect(disk.log('wal').lastIndex).toBe(0);
  });

  it('can be repaired by rewriting the data and syncing again', () => {
    const world = failing('kept', (_state, _error, host) => {
      host.disk.log('wal').truncateFrom(1);
      host.disk.log('wal').append('again');
      host.sendWhenDurable(1, note('asserts a'));
    });
    hostOf(world, 0).disk.log('wal').append('a');
    hostOf(world, 0).disk.sync();
    world.runUntil(10_000);
    expect([world.view.durableDiskOf(0).getRecord('wal', 1), notes(world, 1)]).toEqual(['again', ['asserts a']]);
  });

  it('may revert the cache to the durable data', () => {
    const world = failing('reverted', () => {});
    const { disk } = world.nodes[0]!;
    disk.log('wal').append('lost');
    disk.sync();
    world.runUntil(2_000);
    expect([disk.log('wal').lastIndex, disk.isClean]).toEqual([0, true]);
  });

  it.each([
    ['can come from a call fault, and then reverts the cache', { onSyncFailed() {} }, 0],
    ['never comes from a call fault if the program would only stop', {}, 1],
  ])('%s', (_claim, handlers, lastIndex) => {
    const fault: Fault = { kind: 'call-fault', nodes: [0], call: 'sync disk', action: 'fail', at: 0, until: 10_000 };
    const world = worldOf({ programs: [{ ...inbox(), ...handlers }], faults: [fault] });
    world.runUntil(1);
    hostOf(world, 0).disk.log('wal').append('a');
    hostOf(world, 0).disk.sync();
    world.runUntil(20_000);
    expect([world.view.isUp(0), hostOf(world, 0).disk.log('wal').lastIndex]).toEqual([true, lastIndex]);
  });

  it('stops a program that does not define onSyncFailed', () => {
    const world = failing('kept');
    hostOf(world, 0).disk.log('wal').append('a');
    hostOf(world, 0).disk.sync();
    world.runUntil(10_000);
    expect([world.view.isUp(0), world.results.findings.firstViolation]).toEqual([false, null]);
    world.runUntil(1_100_000);
    expect([world.view.isUp(0), hostOf(world, 0).disk.log('wal').lastIndex]).toEqual([true, 1]);
  });

  it('is reported to a paused program when it resumes', () => {
    const at: number[] = [];
    const program = {
      ...inbox(),
      onSyncFailed: (_state: any, _error: DiskError, host: Host) => void at.push(host.clock.monotonic()),
    };
    const world = worldOf({
      programs: [program],
      faults: [...faults, { kind: 'pause', at: 500, until: 5_000, nodes: [0] }],
    });
    hostOf(world, 0).disk.log('wal').append('a');
    hostOf(world, 0).disk.sync();
    world.runUntil(10_000);
    expect(at).toEqual([5_000]);
  });
});

describe('a program under every kind of disk fault', () => {
  /** Writes, reads the data back, sends it, and keeps it in its state. */
  const worker = {
    ...inbox({
      start: (host) => {
        const log = host.disk.log('wal');
        for (let index = log.firstIndex; index <= log.lastIndex; index += 1) {
          try {
            log.get(index);
          } catch {
            log.truncateFrom(index);
          }
        }
        tick(host);
      },
      onTimer(state, _timer, host) {
        const round = state.fired.length;
        host.disk.cell(`cell/${host.random.int(0, 3)}`).write({ round, text: 'some text' });
        host.disk.log('wal').append({ round });
        host.disk.file('data').write(host.random.int(0, 3_000), Uint8Array.from([round & 255, 1, 2, 3]));
        if (host.random.chance(300_000)) host.disk.log('wal').truncateFrom(host.disk.log('wal').lastIndex);
        if (host.random.chance(100_000)) host.disk.log('wal').compactTo(host.disk.log('wal').lastIndex);
        if (host.random.chance(50_000)) host.disk.file('data').truncate(1_000);
        if (host.random.chance(50_000)) host.disk.cell('cell/1').remove();
        // Changes the state before a read can fail. This must have the same effect with and without Immer.
        state.received.push(`round ${round}`);
        const sum = host.disk
          .file('data')
          .read(0, 2_000)
          .reduce((a, b) => a + b, 0);
        const cell = host.disk.cell<any>(`cell/${host.random.int(0, 3)}`).read();
        host.sendWhenDurable(1, note(`${sum} ${JSON.stringify(cell)}`));
        host.after(host.random.int(200, 3_000), { type: 'Tick' });
      },
    }),
    onSyncFailed: (state: any) => void state.received.push('sync failed'),
  };
  const kinds = [
    { kind: 'sync-fails', ppm: 100_000 },
    { kind: 'sync-fails', ppm: 50_000, cache: 'reverted' },
    { kind: 'sync-lies', ppm: 100_000 },
    { kind: 'disk-errors', operation: 'read', ppm: 20_000 },
    { kind: 'disk-errors', operation: 'write', ppm: 20_000 },
    { kind: 'misdirected-read', ppm: 20_000 },
    { kind: 'misdirected-write', ppm: 50_000 },
    { kind: 'slow-disk', extraMicros: 500 },
    { kind: 'disk-full', capacityBytes: 3_150 },
  ].map((fault) => ({ ...fault, at: 20_000, until: 900_000, nodes: [0] }));
  const moments = [0, 1, 2, 3, 4, 5, 6, 7].flatMap((i) => [
    { kind: 'bit-rot', at: 30_000 + i * 100_000, until: 90_000 + i * 100_000, node: 0 },
    { kind: 'bit-rot', failsReads: true, at: 40_000 + i * 100_000, until: 95_000 + i * 100_000, node: 0 },
    { kind: 'rollback-disk', at: 50_000 + i * 100_000, until: 105_000 + i * 100_000, nodes: [0] },
    { kind: 'stalled-disk', at: 60_000 + i * 100_000, until: 64_000 + i * 100_000, nodes: [0] },
    {
      kind: 'crash',
      survives: SURVIVORS[i % SURVIVORS.length],
      at: 70_000 + i * 100_000,
      until: 71_000 + i * 100_000,
      nodes: [0],
    },
  ]);
  const spec = { disk: { syncMinMicros: 100, syncMaxMicros: 2_000, restartMicros: 3_000 } };
  const scenario = scenarioOf({
    programs: [worker, inbox()],
    faults: [...kinds, ...moments] as Fault[],
    durationMicros: 1_000_000,
    spec,
  });

  it('produces the same strict run when repeated and under Immer', SLOW, () => {
    for (const seed of ['1', '2']) {
      const run = (options: RunOptions): unknown => runSeed(scenario, seed, { strict: true, ...options });
      const direct = run({});
      expect(run({})).toEqual(direct);
      expect(run({ handlers: 'immer' })).toEqual(direct);
    }
  });

  it('is affected by every fault', () => {
    const effects = new Set<string>();
    for (let seed = 0; seed < sized(2, 10); seed += 1) {
      const report = runSeed(scenario, String(seed));
      expect(report.verdict).toBe('pass');
      for (const name of Object.keys(report.coverage))
        if (name.startsWith('effect/')) effects.add(name.slice('effect/'.length));
    }
    expect([...effects].toSorted()).toEqual([...new Set([...kinds, ...moments].map(({ kind }) => kind))].toSorted());
  });

  it('continues identically from any checkpoint', SLOW, () => {
    const source = new WorldSource(scenario, '4', {});
    const whole = source.create({ strict: true });
    whole.bootAll();
    whole.runUntil(400_000);
    const world = source.create({ strict: true });
    world.bootAll();
    for (let until = 25_000; until < 400_000; until += 27_300) {
      world.runUntil(until);
      const restored = source.create({ strict: true });
      loadWorld(restored, saveWorld(world));
      expect(saveWorld(restored)).toEqual(saveWorld(world));
      restored.runUntil(400_000);
      expect(restored.fingerprint.toString()).toBe(whole.fingerprint.toString());
      expect(restored.nodes[0]?.disk.save()).toEqual(whole.nodes[0]?.disk.save());
    }
  });
});

describe('a failed sync during a pause', () => {
  /** A program whose sync fails during a pause, and which handles a message before it learns of the failure. */
  function paused(extra: readonly Fault[] = []): World {
    const told: Record<number, boolean> = {};
    const worker = {
      ...inbox({
        onMessage: (_state, _message, _from, host) =>
          host.sendWhenDurable(1, note(told[host.id] === true ? 'after' : 'asserts a')),
      }),
      onSyncFailed: (_state: any, _error: DiskError, host: Host) => {
        told[host.id] = true;
        host.disk.log('wal').append('again');
        host.sendWhenDurable(1, note('asserts again'));
      },
    };
    const faults: Fault[] = [
      { kind: 'sync-fails', at: 0, until: 3_000, nodes: [0] },
      { kind: 'pause', at: 500, until: 5_000, nodes: [0] },
      ...extra,
    ];
    const world = worldOf({
      programs: [worker, inbox(), inbox()],
      faults,
      link: { delay: { kind: 'constant', micros: 100 } },
    });
    hostOf(world, 2).send(0, note('before the sync ends'));
    world.runUntil(600);
    hostOf(world, 0).disk.log('wal').append('a');
    hostOf(world, 0).disk.sync();
    hostOf(world, 2).send(0, note('parked'));
    world.runUntil(4_000);
    return world;
  }

  it('drops messages waiting for lost writes but sends those waiting for later writes', () => {
    const world = paused();
    expect(hostOf(world, 0).disk).toMatchObject({ isClean: false });
    world.runUntil(20_000);
    expect(notes(world, 1)).toEqual(['asserts a', 'asserts again']);
    expect(hostOf(world, 0).disk).toMatchObject({ isClean: true });
  });

  it('has no effect after the process has died', () => {
    const world = paused([{ kind: 'kill', at: 4_500, until: 6_000, nodes: [0] }]);
    world.runUntil(20_000);
    expect(notes(world, 1)).toEqual(['asserts a']);
    expect(hostOf(world, 0).disk).toMatchObject({ isClean: true });
  });
});
