/** Tests that a fault kind has its effect from start to end, alone and with overlapping faults of the same kind. */
import { describe, expect, it } from 'vitest';
import type { Fault, LivenessDemand } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import type { WorldOptions } from '../../src/engine/world.ts';
import { inbox, worldOf } from './inbox-worlds.ts';

/** A measurement, and its expected results with and without the fault. */
export interface Demonstration {
  /** The fault's fields, other than its kind, start and end. */
  readonly fault: object;
  readonly measure: (world: World) => unknown;
  readonly healthy: unknown;
  readonly faulty: unknown;
}

export const link = { delay: { kind: 'constant', micros: 100 } } as const;

/** A liveness property that always holds. */
export const liveness: LivenessDemand = {
  property: 'test/converges',
  expected: 'the core converges',
  chooseCore: () => ({ members: [], clients: [] }),
  check: () => undefined,
};

/** Builds a world of four inboxes. Links have a delay of 100 microseconds, and syncs take 1,000. */
export function worldWith(faults: readonly object[], options: WorldOptions = {}): World {
  return worldOf(
    { programs: Array.from({ length: 4 }, () => inbox()), link, faults: faults as Fault[], spec: { liveness } },
    '1',
    options,
  );
}

/** Starts a liveness phase with all nodes in the core. */
export function healedAt(atMicros: number): WorldOptions {
  return { liveness: { atMicros, boundMicros: 1_000_000, core: { members: [0, 1, 2, 3], clients: [] } } };
}

export function demonstrate(demonstrations: Readonly<Record<string, Demonstration>>): void {
  describe.each(Object.entries(demonstrations))('a fault of kind %s', (kind, { fault, measure, healthy, faulty }) => {
    it('is in effect from start to end', () => {
      const world = worldWith([{ kind, at: 20_000, until: 60_000, ...fault }]);
      expect(measure(world)).toEqual(healthy);
      world.runUntil(20_000);
      expect(measure(world)).toEqual(faulty);
      world.runUntil(40_000);
      expect(measure(world)).toEqual(faulty);
      world.runUntil(60_000);
      expect(measure(world)).toEqual(healthy);
    });

    it('lasts until the end of the run by default', () => {
      const world = worldWith([{ kind, at: 20_000, ...fault }]);
      world.runUntil(5_000_000);
      expect(measure(world)).toEqual(faulty);
    });

    it('does not end a later fault that overlaps it', () => {
      const world = worldWith([
        { kind, at: 20_000, until: 60_000, ...fault },
        { kind, at: 40_000, until: 80_000, ...fault },
      ]);
      world.runUntil(60_000);
      // The first fault has ended, and the second is still active.
      expect(measure(world)).toEqual(faulty);
      world.runUntil(80_000);
      expect(measure(world)).toEqual(healthy);
    });

    it('does not end an earlier fault that overlaps it', () => {
      const world = worldWith([
        { kind, at: 20_000, until: 80_000, ...fault },
        { kind, at: 30_000, until: 40_000, ...fault },
      ]);
      world.runUntil(40_000);
      expect(measure(world)).toEqual(faulty);
    });

    it('does not end a simultaneous fault', () => {
      const world = worldWith([
        { kind, at: 20_000, until: 40_000, ...fault },
        { kind, at: 20_000, until: 80_000, ...fault },
      ]);
      world.runUntil(40_000);
      expect(measure(world)).toEqual(faulty);
      world.runUntil(80_000);
      expect(measure(world)).toEqual(healthy);
    });

    it('does not affect the core of a liveness phase', () => {
      const world = worldWith([{ kind, at: 20_000, ...fault }], healedAt(40_000));
      world.runUntil(20_000);
      expect(measure(world)).toEqual(faulty);
      world.runUntil(40_000);
      expect(measure(world)).toEqual(healthy);
    });

    it('is counted each time it starts', () => {
      const world = worldWith([
        { kind, at: 20_000, until: 60_000, ...fault },
        { kind, at: 30_000, until: 40_000, ...fault },
      ]);
      world.runUntil(100_000);
      expect(world.results.tally.coverage.get(`fault/${kind}`)).toBe(2);
    });
  });
}
