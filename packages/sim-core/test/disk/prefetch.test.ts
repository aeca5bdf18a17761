import { describe, expect, it } from 'vitest';
import { digest, type Fault } from '../../src/index.ts';
import { loadWorld, saveWorld } from '../../src/internal.ts';
import { fired, hostOf, inbox, worldOf } from '../support/inbox-worlds.ts';

const disk = { syncMinMicros: 1_000, syncMaxMicros: 1_000, readDelay: { kind: 'constant', micros: 200 } } as const;
const bytes = Uint8Array.of(1, 2, 3);

/** Returns when a prefetch started at 500 microseconds completes, or undefined if it never does. */
function readEnd(faults: readonly Fault[] = []): number | undefined {
  const world = worldOf({ spec: { disk }, faults });
  world.runUntil(500);
  hostOf(world, 0).disk.file('data').prefetch(0, 3, { type: 'Alarm' });
  world.runUntil(100_000);
  return fired(world, 0)[0]?.atMicros;
}

describe('prefetch', () => {
  it("calls onTimer after the disk's read delay", () => {
    expect(readEnd()).toBe(700);
  });

  it('takes longer on a slow disk', () => {
    expect(readEnd([{ kind: 'slow-disk', at: 100, until: 600, nodes: [0], extraMicros: 5_000 }])).toBe(5_700);
  });

  it('waits for all stalls to end', () => {
    const stall = { kind: 'stalled-disk', nodes: [0] } as const;
    expect(
      readEnd([
        { ...stall, at: 100, until: 3_000 },
        { ...stall, at: 200, until: 4_000 },
      ]),
    ).toBe(4_200);
  });

  it('is canceled by a crash, even while stalled', () => {
    expect(readEnd([{ kind: 'crash', at: 600, until: 650, nodes: [0] }])).toBeUndefined();
    expect(
      readEnd([
        { kind: 'stalled-disk', at: 100, until: 3_000, nodes: [0] },
        { kind: 'kill', at: 600, until: 700, nodes: [0] },
      ]),
    ).toBeUndefined();
  });

  it('continues after a checkpoint', () => {
    const setup = { spec: { disk }, faults: [{ kind: 'stalled-disk', at: 100, until: 3_000, nodes: [0] }] as const };
    const world = worldOf(setup);
    world.runUntil(500);
    hostOf(world, 0).disk.file('data').prefetch(0, 3, { type: 'Alarm' });
    const other = worldOf(setup);
    loadWorld(other, saveWorld(world));
    other.runUntil(10_000);
    expect(fired(other, 0)[0]?.atMicros).toBe(3_200);
  });

  it('lets later reads see intervening writes and read errors', () => {
    const seen: unknown[] = [];
    const program = inbox({
      onTimer(_state, _timer, host) {
        try {
          seen.push(host.disk.file('data').readPayload(0, 3));
        } catch (error) {
          seen.push((error as Error).message);
        }
      },
    });
    const world = worldOf({
      programs: [program],
      spec: { disk },
      faults: [{ kind: 'disk-errors', operation: 'read', at: 1_000, until: 2_000, nodes: [0], ppm: 1_000_000 }],
    });
    const file = hostOf(world, 0).disk.file('data');
    file.prefetch(0, 3, { type: 'Alarm' });
    file.write(0, bytes);
    world.runUntil(1_500);
    file.prefetch(0, 3, { type: 'Alarm' });
    world.runUntil(2_500);
    expect(seen).toEqual(['\u0001\u0002\u0003', "EIO on read of file 'data'"]);
  });
});

describe('a payload', () => {
  it('is plain data in the simulator, so that messages and states can contain it', () => {
    const file = hostOf(worldOf(), 0).disk.file('data');
    file.write(
      0,
      Uint8Array.from({ length: 256 }, (_, byte) => byte),
    );
    const payload = file.readPayload(0, 256);
    expect(payload).toHaveLength(256);
    expect(digest({ payload })).not.toBe(digest({ payload: payload.slice(1) }));
  });
});
