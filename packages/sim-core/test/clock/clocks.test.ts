import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MINUTE, type NodeClockOptions } from '../../src/index.ts';
import { SimClock, type ClockChoice } from '../../src/clock/sim-clock.ts';
import { hostOf, inbox, worldOf } from '../support/inbox-worlds.ts';

const HOUR = 60 * MINUTE;

/** Reads both of a node's clocks. */
function readAt(micros: number, clock: NodeClockOptions): [monotonic: number, wall: number] {
  const world = worldOf({ programs: [inbox()], nodes: [{ clock }] });
  world.runUntil(micros);
  const host = hostOf(world, 0);
  return [host.clock.monotonic(), host.clock.wall()];
}

describe("a node's clocks", () => {
  it('show virtual time by default', () => {
    expect(readAt(123_456, {})).toEqual([123_456, 123_456]);
  });

  it('apply the offset to the wall clock only', () => {
    expect(readAt(1_000, { wallOffsetMicros: 5_000_000 })).toEqual([1_000, 5_001_000]);
    expect(readAt(1_000, { wallOffsetMicros: -5_000 })).toEqual([1_000, -4_000]);
  });

  it('drift at the same rate', () => {
    expect(readAt(10_000_000, { driftPpm: 200 })).toEqual([10_002_000, 10_002_000]);
    expect(readAt(10_000_000, { driftPpm: -50_000 })).toEqual([9_500_000, 9_500_000]);
    expect(readAt(10_000_000, { driftPpm: 100, wallOffsetMicros: 7 })).toEqual([10_001_000, 10_001_007]);
  });

  it('keep running through a crash and a restart', () => {
    const world = worldOf({
      programs: [inbox()],
      nodes: [{ clock: { driftPpm: 100_000 } }],
      faults: [{ kind: 'crash', at: 100, until: 200, nodes: [0] }],
    });
    world.runUntil(1_000);
    expect(hostOf(world, 0).clock.monotonic()).toBe(1_100);
  });
});

interface Faults {
  readonly ppm: number;
  readonly freezes: boolean;
  readonly jitterMicros: number;
  readonly which: ClockChoice;
}

describe('a clock', () => {
  it('stays exact over a year of drift', () => {
    const year = 365 * 24 * HOUR;
    for (const ppm of [1, -1, 37, -250, 500_000, -500_000]) {
      const seldom = new SimClock(0, ppm);
      expect(seldom.monotonic(year)).toBe(year + (year / 1_000_000) * ppm);
    }
  });

  it('is unaffected by reads', () => {
    const often = new SimClock(0, 333);
    const seldom = new SimClock(0, 333);
    for (let now = 0; now <= 2 * HOUR; now += 7_777_777) often.monotonic(now);
    expect(often.monotonic(2 * HOUR)).toBe(seldom.monotonic(2 * HOUR));
  });

  it('steps the wall clock only', () => {
    const clock = new SimClock(0, 0);
    clock.addWallStep(-500);
    expect([clock.monotonic(1_000), clock.wall(1_000)]).toEqual([1_000, 500]);
    clock.restore();
    expect([clock.monotonic(1_000), clock.wall(1_000)]).toEqual([1_000, 1_000]);
  });

  const change = fc.record({
    after: fc.nat(3_000_000),
    ppm: fc.integer({ min: -1_000_000, max: 2_000_000 }),
    freezes: fc.boolean(),
    jitterMicros: fc.nat(5_000),
    which: fc.constantFrom<ClockChoice>('both', 'wall', 'monotonic'),
  });
  const changes = fc.array(change, { maxLength: 40, size: 'max' });

  /** Replaces the clock's active faults. */
  function layOver(clock: SimClock, now: number, faults: Faults): void {
    const { ppm, freezes, jitterMicros, which } = faults;
    clock.restore();
    clock.addDrift(ppm, which);
    if (freezes) clock.addFreeze(which);
    if (jitterMicros > 0) clock.addJitter(jitterMicros, 1_000, which, () => 77);
    clock.settle(now);
  }

  it('stays monotonic under any sequence of faults', async () => {
    await fc.assert(
      fc.property(changes, fc.integer({ min: 9_000, max: 700_000 }), (list, stride) => {
        const clock = new SimClock(0, 0);
        let now = 0;
        let last = clock.monotonic(now);
        let wentBackAt = -1;
        const look = (): void => {
          const reading = clock.monotonic(now);
          if (reading < last) wentBackAt = now;
          last = reading;
        };
        for (const each of list) {
          for (const until = now + each.after; now < until; now = Math.min(until, now + stride)) look();
          look();
          layOver(clock, now, each);
          for (const until = now + 20; now < until; now += 1) look();
        }
        expect(wentBackAt).toBe(-1);
      }),
      { numRuns: 150, seed: 1 },
    );
  });

  it('stays exact across rate changes', async () => {
    await fc.assert(
      fc.property(changes, (list) => {
        const clock = new SimClock(0, 0);
        let now = 0;
        let monotonic = 0n;
        let wall = 0n;
        let monotonicRate = 1_000_000n;
        let wallRate = 1_000_000n;
        for (const { after, ppm, freezes, which } of list) {
          now += after;
          monotonic += BigInt(after) * monotonicRate;
          wall += BigInt(after) * wallRate;
          layOver(clock, now, { ppm, freezes, jitterMicros: 0, which });
          const rate = freezes ? 0n : 1_000_000n + BigInt(Math.max(-900_000, Math.min(ppm, 2_000_000)));
          monotonicRate = which === 'wall' ? 1_000_000n : rate;
          wallRate = which === 'monotonic' ? 1_000_000n : rate;
        }
        expect(clock.monotonic(now)).toBe(Number(monotonic / 1_000_000n));
        expect(clock.wall(now)).toBe(Number(wall / 1_000_000n));
      }),
      { numRuns: 300, seed: 1 },
    );
  });

  it('is off by at most the jitter amplitude', () => {
    const clock = new SimClock(0, 0);
    layOver(clock, 0, { ppm: 0, freezes: false, jitterMicros: 400, which: 'wall' });
    const errors = Array.from({ length: 20_000 }, (_, i) => clock.wall(i * 37) - i * 37);
    expect(Math.max(...errors)).toBeLessThanOrEqual(400);
    expect(Math.max(...errors)).toBeGreaterThan(380);
    expect(Math.min(...errors)).toBeGreaterThanOrEqual(-400);
    expect(Math.min(...errors)).toBeLessThan(-380);
    expect(clock.monotonic(740_000)).toBe(740_000);
  });

  it('runs as before once all faults have ended', () => {
    const clock = new SimClock(0, 40);
    for (const ppm of [300_000, -1_500_000, 5_000_000]) clock.addDrift(ppm, 'both');
    clock.settle(0);
    expect(clock.driftPpm).toBe(2_000_000);
    clock.restore();
    clock.settle(0);
    expect(clock.driftPpm).toBe(40);
    expect(clock.monotonic(1_000_000)).toBe(1_000_040);
  });

  it('never stops or runs backward because of overlapping drifts', () => {
    const clock = new SimClock(0, 0);
    for (let i = 0; i < 5; i += 1) clock.addDrift(-600_000, 'both');
    clock.settle(0);
    expect(clock.monotonic(1_000_000)).toBeGreaterThan(0);
    expect(clock.toVirtual(1_000, 0)).toBeLessThanOrEqual(10_000);
  });

  it('restarts the monotonic clock, and leaves the wall clock alone', () => {
    const clock = new SimClock(0, 0);
    clock.resetMonotonic(5_000);
    expect([clock.monotonic(5_200), clock.wall(5_200)]).toEqual([200, 5_200]);
  });

  it('can be saved and loaded', () => {
    const clock = new SimClock(500, 77);
    layOver(clock, 3 * HOUR + 7, { ppm: 1_003, freezes: false, jitterMicros: 90, which: 'both' });
    const restored = new SimClock(500, 77);
    restored.load(structuredClone(clock.save()));
    // Applying the same faults again changes nothing.
    layOver(restored, 3 * HOUR + 9, { ppm: 1_003, freezes: false, jitterMicros: 90, which: 'both' });
    for (const now of [3 * HOUR + 9, 4 * HOUR]) {
      expect([restored.monotonic(now), restored.wall(now)]).toEqual([clock.monotonic(now), clock.wall(now)]);
    }
    restored.restore();
    restored.settle(4 * HOUR);
    expect(restored.driftPpm).toBe(77);
  });
});
