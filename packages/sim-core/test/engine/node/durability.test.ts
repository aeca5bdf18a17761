import { describe, expect, it } from 'vitest';
import type { Fault, Host, Observer, WorldView } from '../../../src/index.ts';
import { loadWorld, saveWorld, WorldSource } from '../../../src/internal.ts';
import { fired, hostOf, note, notes, received, inbox, scenarioOf, worldOf } from '../../support/inbox-worlds.ts';

const link = { delay: { kind: 'constant', micros: 10 } } as const;

describe('sendWhenDurable', () => {
  it('sends a message once all earlier writes are durable', () => {
    const world = worldOf({ link });
    const host = hostOf(world, 0);
    host.disk.log('wal').append('a');
    host.sendWhenDurable(1, note('asserts a'));
    world.runUntil(1_009);
    expect(notes(world, 1)).toEqual([]);
    world.runUntil(1_010);
    expect(notes(world, 1)).toEqual(['asserts a']);
  });

  it('sends immediately if all writes are durable', () => {
    const world = worldOf({ link });
    hostOf(world, 0).sendWhenDurable(1, note('nothing to wait for'));
    world.runUntil(10);
    expect(notes(world, 1)).toEqual(['nothing to wait for']);
  });

  it('waits for the next sync if the current one does not cover its writes', () => {
    const world = worldOf({ link });
    const host = hostOf(world, 0);
    host.disk.log('wal').append('a');
    host.sendWhenDurable(1, note('asserts a'));
    world.runUntil(500);
    host.disk.log('wal').append('b');
    host.sendWhenDurable(1, note('asserts b'));
    world.runUntil(10_000);
    expect(received(world, 1).map(({ atMicros }) => atMicros)).toEqual([1_010, 2_010]);
  });

  it('does not wait for later writes', () => {
    const world = worldOf({ link });
    const host = hostOf(world, 0);
    host.disk.log('wal').append('a');
    host.sendWhenDurable(1, note('asserts a'));
    host.disk.log('wal').append('b');
    world.runUntil(10_000);
    expect(received(world, 1)[0]?.atMicros).toBe(1_010);
    expect(world.nodes[0]?.disk.isClean).toBe(false);
  });

  it('drops waiting messages in a crash', () => {
    const world = worldOf({ link, faults: [{ kind: 'crash', at: 500, until: 600, nodes: [0] }] });
    const host = hostOf(world, 0);
    host.disk.log('wal').append('a');
    host.sendWhenDurable(1, note('never durable'));
    world.runUntil(700);
    host.disk.log('wal').append('b');
    host.sendWhenDurable(1, note('after the restart'));
    world.runUntil(10_000);
    expect(notes(world, 1)).toEqual(['after the restart']);
    // The sync in progress at the crash would have ended at 1,000 and released the second message.
    expect(received(world, 1)[0]?.atMicros).toBe(1_710);
  });

  it('does not overtake a message whose sync ended during a pause', () => {
    const sender = inbox({ onTimer: (_state, _timer, host: Host) => host.sendWhenDurable(1, note('second')) });
    const world = worldOf({
      link: { ...link, fifo: true },
      programs: [sender, inbox()],
      faults: [{ kind: 'pause', at: 100, until: 3_000, nodes: [0] }],
    });
    const host = hostOf(world, 0);
    host.disk.log('wal').append('a');
    host.sendWhenDurable(1, note('first'));
    // The timer is due before the sync ends, so it's also handled first after the pause.
    host.after(500, { type: 'Tick' });
    world.runUntil(10_000);
    expect(notes(world, 1)).toEqual(['first', 'second']);
  });

  it('counts a queued message as a call when it leaves, and not when it joins the queue', () => {
    const sender = inbox({ onTimer: (_state, _timer, host: Host) => host.sendWhenDurable(1, note('second')) });
    const world = worldOf({
      link,
      programs: [sender, inbox()],
      faults: [
        { kind: 'pause', at: 100, until: 3_000, nodes: [0] },
        { kind: 'call-fault', action: 'crash', call: 'Note', at: 100, until: 9_000, nodes: [0] },
      ],
    });
    const host = hostOf(world, 0);
    host.disk.log('wal').append('a');
    host.sendWhenDurable(1, note('first'));
    host.after(500, { type: 'Tick' });
    world.runUntil(8_000);
    expect(notes(world, 1)).toEqual(['first']);
  });

  it('rejects an unknown receiver immediately', () => {
    const host = hostOf(worldOf(), 0);
    host.disk.log('wal').append('a');
    expect(() => host.sendWhenDurable(3, note('nobody'))).toThrow(
      'message sent to unknown node 3: expected a node id from 0 to 2',
    );
  });

  it('still sends messages if the disk is rolled back while they wait', () => {
    const world = worldOf({ link, faults: [{ kind: 'rollback-disk', at: 0, until: 500, nodes: [0] }] });
    const host = hostOf(world, 0);
    host.disk.log('wal').append('a');
    host.sendWhenDurable(1, note('the first sync ends'));
    world.runUntil(800);
    host.disk.log('wal').append('b');
    host.sendWhenDurable(1, note('a sync of its own'));
    world.runUntil(10_000);
    expect(received(world, 1).map(({ atMicros }) => atMicros)).toEqual([1_010, 2_010]);
  });
});

describe('whenDurable', () => {
  it('fires during the sync event that makes all earlier writes durable', () => {
    const world = worldOf();
    const host = hostOf(world, 0);
    host.disk.cell('term').write(1);
    host.whenDurable({ type: 'Saved' });
    world.runUntil(999);
    expect(fired(world, 0)).toEqual([]);
    world.runUntil(10_000);
    expect(fired(world, 0)).toEqual([{ atMicros: 1_000, timer: { type: 'Saved' } }]);
  });

  it('fires in a separate event if all writes are already durable', () => {
    const world = worldOf();
    hostOf(world, 0).whenDurable({ type: 'Saved' });
    expect(fired(world, 0)).toEqual([]);
    world.runUntil(0);
    expect(fired(world, 0)).toHaveLength(1);
  });

  it('is canceled by a crash', () => {
    const world = worldOf({ faults: [{ kind: 'crash', at: 500, until: 600, nodes: [0] }] });
    hostOf(world, 0).disk.cell('term').write(1);
    hostOf(world, 0).whenDurable({ type: 'Saved' });
    world.runUntil(10_000);
    expect(fired(world, 0)).toEqual([]);
  });

  it('waits for a pause to end, as messages do', () => {
    const world = worldOf({ link, faults: [{ kind: 'pause', at: 500, until: 3_000, nodes: [0] }] });
    const host = hostOf(world, 0);
    host.disk.cell('term').write(1);
    host.whenDurable({ type: 'Saved' });
    host.sendWhenDurable(1, note('held'));
    world.runUntil(2_000);
    expect(world.view.durableDiskOf(0).readCell('term')).toBe(1);
    expect(world.nodes[0]?.awaitingSync.length).toBe(2);
    world.runUntil(10_000);
    expect(fired(world, 0)[0]?.atMicros).toBe(3_000);
    expect(received(world, 1)[0]?.atMicros).toBe(3_010);
  });
});

describe('a node that writes, sends and crashes at random', () => {
  /** Numbers its writes, and sends some of the numbers once the writes are durable. */
  const writer = inbox({
    start: (host) => void host.after(100, { type: 'Tick' }),
    onTimer(_state, _timer, host: Host) {
      const counter = host.disk.cell<number>('counter');
      for (let i = host.random.int(0, 3); i > 0; i -= 1) counter.write((counter.read() ?? 0) + 1);
      if (host.random.chance(500_000)) host.sendWhenDurable(1, note(String(counter.read() ?? 0)));
      if (host.random.chance(100_000)) host.disk.sync();
      host.after(host.random.int(50, 500), { type: 'Tick' });
    },
  });
  const crashes: Fault[] = Array.from({ length: 30 }, (_, i) => ({
    kind: 'crash',
    at: 20_000 + i * 30_000,
    until: 25_000 + i * 30_000,
    nodes: [0],
  }));
  const spec = { disk: { syncMinMicros: 100, syncMaxMicros: 3_000 } };

  it('never reports a write that is not durable', () => {
    let asserted = 0;
    const observer = (view: WorldView): Observer => ({
      onSend(from, _to, message) {
        asserted += 1;
        const durable = view.durableDiskOf(from).readCell('counter') ?? 0;
        if (durable < Number(message.text)) throw new Error(`asserted ${message.text}, durable is ${durable}`);
      },
      afterEvent() {},
      save: () => null,
      load() {},
    });
    for (let seed = 0; seed < 10; seed += 1) {
      const world = worldOf(
        { programs: [writer, inbox()], faults: crashes, spec: { ...spec, observer } },
        String(seed),
      );
      world.runUntil(1_000_000);
    }
    expect(asserted).toBeGreaterThan(5_000);
  });

  it('can be saved and restored with pending writes and waiting messages', () => {
    const source = new WorldSource(scenarioOf({ programs: [writer, inbox()], faults: crashes, spec }), '3', {});
    const world = source.create({ strict: true });
    world.bootAll();
    const uninterrupted = source.create({ strict: true });
    uninterrupted.bootAll();
    uninterrupted.runUntil(60_000);
    let saves = 0;
    for (let until = 1_700; until < 50_000; until += 1_700) {
      world.runUntil(until);
      const node = world.nodes[0];
      if (node === undefined || node.disk.isClean || node.awaitingSync.length === 0) continue;
      saves += 1;
      const restored = source.create({ strict: true });
      loadWorld(restored, saveWorld(world));
      restored.runUntil(60_000);
      expect(restored.fingerprint.toString()).toBe(uninterrupted.fingerprint.toString());
      expect(restored.nodes[0]?.disk.save()).toEqual(uninterrupted.nodes[0]?.disk.save());
    }
    expect(saves).toBeGreaterThan(10);
  });
});
