import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Fault, Host, TimerId } from '../../../src/index.ts';
import type { World } from '../../../src/internal.ts';
import { fired, hostOf, note, inbox, worldOf, type Setup } from '../../support/inbox-worlds.ts';

/** Creates a world with one node. `fired` returns the fired timers as `[time, name]`. */
function oneNode(setup: Setup = {}): { world: World; host: Host; firedAt: () => [number, string][] } {
  const world = worldOf({ programs: [inbox()], ...setup });
  return {
    world,
    host: hostOf(world, 0),
    firedAt: () => fired(world, 0).map(({ atMicros, timer }) => [atMicros, timer.name]),
  };
}

const alarm = (name: string): { type: 'Alarm'; name: string } => ({ type: 'Alarm', name });

describe('a timer', () => {
  it('fires once, at its deadline', () => {
    const { world, host, firedAt } = oneNode();
    host.after(500, alarm('a'));
    world.runUntil(499);
    expect(firedAt()).toEqual([]);
    world.runUntil(10_000);
    expect(firedAt()).toEqual([[500, 'a']]);
  });

  it('fires at the same virtual time if its delay is 0', () => {
    const { world, host, firedAt } = oneNode();
    world.runUntil(7);
    host.after(0, alarm('now'));
    expect(firedAt()).toEqual([]);
    expect(world.step(7)).toBe(true);
    expect(firedAt()).toEqual([[7, 'now']]);
  });

  it('fires only at its new deadline if it is postponed', () => {
    const { world, host, firedAt } = oneNode();
    const id = host.after(500, alarm('a'));
    world.runUntil(400);
    expect(host.resetTimer(id, 500)).toBe(true);
    world.runUntil(899);
    expect(firedAt()).toEqual([]);
    world.runUntil(10_000);
    expect(firedAt()).toEqual([[900, 'a']]);
  });

  it('fires only at its new deadline if it is brought forward', () => {
    const { world, host, firedAt } = oneNode();
    const id = host.after(500, alarm('a'));
    expect(host.resetTimer(id, 100)).toBe(true);
    world.runUntil(10_000);
    expect(firedAt()).toEqual([[100, 'a']]);
  });

  it('does not fire after it is canceled', () => {
    const { world, host, firedAt } = oneNode();
    const id = host.after(500, alarm('cancelled'));
    host.after(500, alarm('kept'));
    host.cancelTimer(id);
    host.cancelTimer(id);
    host.cancelTimer(0);
    world.runUntil(10_000);
    expect(firedAt()).toEqual([[500, 'kept']]);
  });

  it('cannot be reset after it has fired or was canceled', () => {
    const { world, host, firedAt } = oneNode();
    const gone = host.after(500, alarm('cancelled'));
    const over = host.after(500, alarm('fired'));
    host.cancelTimer(gone);
    world.runUntil(600);
    // A new timer reuses the slot. The old ids must not identify it.
    host.after(1_000, alarm('new'));
    host.after(1_000, alarm('new'));
    for (const id of [gone, over, 0]) {
      expect(host.resetTimer(id, 1)).toBe(false);
      host.cancelTimer(id);
    }
    world.runUntil(10_000);
    expect(firedAt()).toEqual([
      [500, 'fired'],
      [1_600, 'new'],
      [1_600, 'new'],
    ]);
  });

  it('cannot be reset by its own handler', () => {
    const answers: boolean[] = [];
    let id: TimerId = 0;
    const program = inbox({
      start: (host) => void (id = host.after(10, alarm('a'))),
      onTimer: (_state, _timer, host) => void answers.push(host.resetTimer(id, 10)),
    });
    oneNode({ programs: [program] }).world.runUntil(1_000);
    expect(answers).toEqual([false]);
  });

  it.each([-1, 0.5, NaN, Infinity])('with a delay of %s is rejected', (delay) => {
    const { host } = oneNode();
    expect(() => host.after(delay, alarm('a'))).toThrow(
      `n1 set a timer with a delay of ${delay}: expected microseconds`,
    );
    const id = host.after(10, alarm('a'));
    expect(() => host.resetTimer(id, delay)).toThrow('expected microseconds');
  });

  it('is canceled by a crash, and its id is invalid after the restart', () => {
    const { world, host, firedAt } = oneNode({ faults: [{ kind: 'crash', at: 100, until: 200, nodes: [0] }] });
    const id = host.after(500, alarm('before the crash'));
    world.runUntil(250);
    host.after(500, alarm('after the restart'));
    expect(host.resetTimer(id, 1)).toBe(false);
    host.cancelTimer(id);
    world.runUntil(10_000);
    expect(firedAt()).toEqual([[750, 'after the restart']]);
  });
});

describe('a timer that is due during a pause', () => {
  const faults = [{ kind: 'pause', at: 400, until: 2_000, nodes: [0] }] as const;

  it('fires when the node resumes', () => {
    const { world, host, firedAt } = oneNode({ faults });
    host.after(500, alarm('a'));
    world.runUntil(1_999);
    expect(firedAt()).toEqual([]);
    world.runUntil(10_000);
    expect(firedAt()).toEqual([[2_000, 'a']]);
  });

  it('can still be canceled or reset by earlier events', () => {
    let ids: TimerId[] = [];
    const program = inbox({
      onMessage: (_state, _message, _from, host) => {
        host.cancelTimer(ids[0] as TimerId);
        host.resetTimer(ids[1] as TimerId, 300);
      },
    });
    const { world, host, firedAt } = oneNode({
      programs: [program, inbox()],
      faults,
      link: { delay: { kind: 'constant', micros: 450 } },
    });
    ids = [host.after(500, alarm('cancelled')), host.after(500, alarm('reset'))];
    hostOf(world, 1).send(0, note('comes up first'));
    world.runUntil(10_000);
    expect(firedAt()).toEqual([[2_300, 'reset']]);
  });
});

describe('timers on a drifting clock', () => {
  /** Returns the virtual time at which a timer of 1 s fires. */
  function firesAfter(driftPpm: number): number {
    const world = worldOf({ programs: [inbox()], nodes: [{ clock: { driftPpm } }] });
    hostOf(world, 0).after(1_000_000, alarm('a'));
    world.step(100_000_000);
    return world.nowMicros;
  }

  it('fire early on a fast clock and late on a slow one', () => {
    expect(firesAfter(0)).toBe(1_000_000);
    expect(firesAfter(250_000)).toBe(800_000);
    expect(firesAfter(-200_000)).toBe(1_250_000);
    expect(firesAfter(100)).toBe(999_901);
    expect(firesAfter(-100)).toBe(1_000_101);
  });

  it('never fire before their delay has passed on this clock', async () => {
    const arbitrary = fc.tuple(fc.integer({ min: -500_000, max: 500_000 }), fc.nat(10_000_000), fc.nat(10_000_000));
    await fc.assert(
      fc.property(arbitrary, ([driftPpm, startMicros, delay]) => {
        const world = worldOf({ programs: [inbox()], nodes: [{ clock: { driftPpm } }] });
        const host = hostOf(world, 0);
        world.runUntil(startMicros);
        const before = host.clock.monotonic();
        host.after(delay, alarm('a'));
        world.step(1_000_000_000);
        const passed = host.clock.monotonic() - before;
        expect(passed).toBeGreaterThanOrEqual(delay);
        expect(passed).toBeLessThanOrEqual(delay + 2);
      }),
      { numRuns: 200, seed: 1 },
    );
  });
});

describe('when the clock rate changes, pending timers', () => {
  /** Returns the virtual time at which a timer of 1 s fires. */
  function firesAfter(...faults: Fault[]): number | undefined {
    const world = worldOf({ programs: [inbox()], faults });
    hostOf(world, 0).after(1_000_000, alarm('a'));
    while (world.step(100_000_000)) if (fired(world, 0).length > 0) return world.nowMicros;
    return undefined;
  }

  it('fire when their delay has passed on the clock', () => {
    const slow = { kind: 'clock-drift', nodes: [0], driftPpm: -500_000 } as const;
    expect(firesAfter({ ...slow, at: 500_000 })).toBe(1_500_000);
    expect(firesAfter({ ...slow, at: 500_000, until: 700_000 })).toBe(1_100_000);
    expect(firesAfter({ ...slow, driftPpm: 500_000, at: 400_000 })).toBe(800_000);
    expect(firesAfter({ ...slow, driftPpm: 500_000, at: 400_000, until: 600_000 })).toBe(900_000);
  });

  it('wait while the clock is frozen', () => {
    const freeze = { kind: 'clock-drift', driftPpm: -1_000_000, nodes: [0], at: 300_000 } as const;
    expect(firesAfter(freeze)).toBeUndefined();
    expect(firesAfter({ ...freeze, until: 5_000_000 })).toBe(5_700_000);
    expect(
      firesAfter(
        { ...freeze, until: 5_000_000 },
        { kind: 'clock-drift', nodes: [0], driftPpm: -500_000, at: 4_000_000, until: 5_200_000 },
      ),
    ).toBe(5_800_000);
    const { world, host, firedAt } = oneNode({ faults: [{ ...freeze, until: 5_000_000 }] });
    world.runUntil(400_000);
    const id = host.after(10, alarm('reset'));
    host.after(50, alarm('set'));
    host.cancelTimer(host.after(50, alarm('cancelled')));
    host.resetTimer(id, 20);
    world.runUntil(4_999_999);
    expect(firedAt()).toEqual([]);
    world.runUntil(6_000_000);
    expect(firedAt().slice(0, 2)).toEqual([
      [300_020, 'reset'],
      [300_050, 'set'],
    ]);
  });

  it('are not affected by the wall clock', () => {
    const onWall = { at: 100_000, nodes: [0], clock: 'wall' } as const;
    expect(firesAfter({ kind: 'clock-drift', driftPpm: -1_000_000, ...onWall })).toBe(1_000_000);
    expect(firesAfter({ kind: 'clock-drift', driftPpm: 200_000, ...onWall })).toBe(1_000_000);
    expect(firesAfter({ kind: 'clock-jitter', amplitudeMicros: 900, at: 0, nodes: [0] })).toBe(1_000_000);
  });

  it('fire exactly when their delay has passed, for any sequence of clock faults', async () => {
    const drift = fc.record({
      kind: fc.constant('clock-drift' as const),
      at: fc.nat(1_500_000),
      lasts: fc.nat(900_000),
      driftPpm: fc.integer({ min: -400_000, max: 400_000 }),
    });
    await fc.assert(
      fc.property(fc.array(drift, { maxLength: 12 }), fc.nat(2_000_000), (drifts, delay) => {
        const faults = drifts.map(({ kind, at, lasts, driftPpm }) => ({
          kind,
          at,
          until: at + lasts,
          nodes: [0],
          driftPpm,
        }));
        const { world, host, firedAt } = oneNode({ faults });
        host.after(delay, alarm('a'));
        world.runUntil(60_000_000);
        const late = (firedAt()[0] as [number, string])[0] - delay;
        expect(late).toBeGreaterThanOrEqual(0);
        // Each rate change may add one microsecond of rounding, and a fast clock skips one.
        expect(late).toBeLessThanOrEqual(2 * drifts.length + 2);
      }),
      { numRuns: 200, seed: 1 },
    );
  });
});

describe('many timers', () => {
  it('match a reference model of set, reset and cancel, with unique ids', async () => {
    const action = fc.oneof(
      fc.record({ kind: fc.constant('set' as const), delay: fc.nat(50) }),
      fc.record({ kind: fc.constant('reset' as const), which: fc.nat(30), delay: fc.nat(50) }),
      fc.record({ kind: fc.constant('cancel' as const), which: fc.nat(30) }),
      fc.record({ kind: fc.constant('wait' as const), micros: fc.nat(40) }),
    );
    await fc.assert(
      fc.property(fc.array(action, { maxLength: 60, size: 'max' }), (actions) => {
        const { world, host, firedAt } = oneNode();
        const ids: TimerId[] = [];
        const pending = new Map<number, number>();
        const expected: string[] = [];
        let hasAgreed = true;
        const advance = (until: number): void => {
          for (const [which, at] of pending) {
            if (at > until) continue;
            expected.push(`${at} ${which}`);
            pending.delete(which);
          }
          world.runUntil(until);
        };
        for (const each of actions) {
          if (each.kind === 'set') {
            pending.set(ids.length, world.nowMicros + each.delay);
            ids.push(host.after(each.delay, alarm(String(ids.length))));
          } else if (each.kind === 'wait') {
            advance(world.nowMicros + each.micros);
          } else if (each.kind === 'cancel') {
            pending.delete(each.which);
            host.cancelTimer(ids[each.which] ?? 0);
          } else {
            const isPending = pending.has(each.which);
            hasAgreed &&= host.resetTimer(ids[each.which] ?? 0, each.delay) === isPending;
            if (isPending) pending.set(each.which, world.nowMicros + each.delay);
          }
        }
        advance(world.nowMicros + 1_000);
        expect(hasAgreed).toBe(true);
        expect(new Set(ids).size).toBe(ids.length);
        expect(ids).not.toContain(0);
        // The order of simultaneous timers is random.
        expect(
          firedAt()
            .map((pair) => pair.join(' '))
            .toSorted(),
        ).toEqual(expected.toSorted());
      }),
      { numRuns: 300, seed: 1 },
    );
  });

  it('are limited per node, to detect leaks', () => {
    const { host } = oneNode();
    const setOne = (): TimerId => host.after(1_000, alarm('leaked'));
    for (let i = 0; i < 4_096; i += 1) setOne();
    expect(setOne).toThrow('a node has 4096 pending timers: cancel timers that are no longer needed');
  });

  it('have one queue entry each, even if they are reset often', () => {
    const { world, host } = oneNode();
    const id = host.after(150_000, alarm('election'));
    for (let beat = 0; beat < 1_000; beat += 1) {
      world.runUntil(world.nowMicros + 10_000);
      host.resetTimer(id, 150_000);
      expect(world.queue.size).toBe(1);
    }
  });
});
