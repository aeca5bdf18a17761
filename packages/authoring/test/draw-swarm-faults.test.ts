import {
  FAULT_DEFINITIONS,
  FAULT_KINDS,
  faultProblem,
  MILLISECOND,
  SECOND,
  SeededStreams,
  STATE_MACHINE,
  targetsOf,
  type Fault,
} from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { drawSwarmFaults, type SwarmExceptions, type SwarmOptions } from '../src/random-faults/draw-swarm-faults.ts';
import { drawCalendar } from '../src/random-faults/storm-calendar.ts';

const SEEDS = 400;

const options: SwarmOptions = {
  nodeCount: 7,
  servers: [0, 1, 2, 3, 4],
  roles: ['leader'],
  endMicros: 6 * SECOND,
  decisiveMicros: [SECOND / 4],
  trustsMonotonicClocks: false,
  versions: ['v2'],
  losable: { groups: [[0, 1, 2, 3, 4]], count: 1 },
  dateChanges: [{ millis: 86_400_000, name: 'midnight' }],
  nodeKinds: Array(7).fill({
    ...STATE_MACHINE,
    features: ['dns', 'connections', 'signals', 'dates', 'partial-writes', 'long-timeouts'],
  }),
  exceptions: Object.fromEntries(FAULT_KINDS.map((kind) => [kind, { frequency: 'often' }])) as SwarmExceptions,
};

function draw(seed: number, changes: Partial<SwarmOptions> = {}): Fault[] {
  return drawSwarmFaults(new SeededStreams(`draw ${seed}`), { ...options, ...changes });
}

const endOf = (fault: Fault): number =>
  ('until' in fault ? (fault.until as number) : fault.at) +
  ('healSpreadMicros' in fault ? (fault.healSpreadMicros ?? 0) : 0);
const runs = Array.from({ length: SEEDS }, (_, seed) => draw(seed));

describe("a swarm's faults", () => {
  it('include valid faults of every kind, and all end in time', () => {
    const faults = runs.flat();
    expect(faults.flatMap((fault) => faultProblem(fault, 'it') ?? [])).toEqual([]);
    expect(faults.filter((fault) => fault.at < 0 || endOf(fault) > options.endMicros)).toEqual([]);
    expect(faults.filter((fault) => 'until' in fault && !(fault.until! > fault.at))).toEqual([]);
    const drawn = new Set(faults.map(({ kind }) => kind));
    expect([...drawn].toSorted()).toEqual([...FAULT_KINDS].toSorted());
  });

  it('leave out each family and each kind in some runs', () => {
    for (const family of new Set(FAULT_DEFINITIONS.map((definition) => definition.family))) {
      const kinds = FAULT_DEFINITIONS.filter((definition) => definition.family === family).map(({ kind }) => kind);
      // Other families also draw crashes, because some of their faults need one to have an effect.
      const without = runs.filter((faults) => !faults.some(({ kind }) => kind !== 'crash' && kinds.includes(kind)));
      expect(without.length / SEEDS).toBeGreaterThan(0.2);
      for (const kind of kinds) {
        const share = runs.filter((faults) => faults.some((fault) => fault.kind === kind)).length / SEEDS;
        expect(share).toBeGreaterThan(0.25);
        if (kind !== 'crash') expect(share).toBeLessThan(0.8);
      }
    }
  });

  it('do not change when another kind is added', () => {
    const exceptions: SwarmExceptions = { ...options.exceptions, loss: false, 'clock-step': false };
    for (let seed = 0; seed < 50; seed += 1) {
      const others = runs[seed]!.filter(({ kind }) => kind !== 'loss' && kind !== 'clock-step');
      expect(draw(seed, { exceptions })).toEqual(others);
    }
  });

  it('often hit a node that is recovering from a crash, but only with kinds that the scenario allows for it', () => {
    const exceptions: SwarmExceptions = {
      ...Object.fromEntries(FAULT_KINDS.map((kind) => [kind, false])),
      crash: {},
      pause: { draw: ({ at, until }) => [{ kind: 'pause', nodes: [0], at, until }] },
    };
    const plans = Array.from({ length: SEEDS }, (_, seed) => draw(seed, { exceptions }));
    const follows = (first: Fault, next: Fault): boolean =>
      next.at > endOf(first) &&
      next.at <= endOf(first) + 2 * MILLISECOND &&
      targetsOf(first).some((node) => targetsOf(next).includes(node));
    const chained = plans.filter((faults) => faults.some((first) => faults.some((next) => follows(first, next))));
    expect(chained.length).toBeGreaterThan(SEEDS / 20);
    const paused = plans.flat().filter(({ kind }) => kind === 'pause');
    expect(new Set(paused.flatMap(targetsOf))).toEqual(new Set([0]));
  });

  it('mostly start in storms separated by quiet periods', () => {
    let inStorm = 0;
    let all = 0;
    for (let seed = 0; seed < SEEDS; seed += 1) {
      const { storms } = drawCalendar(new SeededStreams(`draw ${seed}`).stream('faults/calendar'), options.endMicros);
      for (const [place, { fromMicros, toMicros }] of storms.entries()) {
        expect(toMicros).toBeGreaterThan(fromMicros);
        expect(fromMicros - (storms[place - 1]?.toMicros ?? -SECOND)).toBeGreaterThanOrEqual(SECOND / 4);
      }
      if (storms.length === 0) continue;
      all += runs[seed]!.length;
      inStorm += runs[seed]!.filter(({ at }) =>
        storms.some(({ fromMicros, toMicros }) => at >= fromMicros && at <= toMicros),
      ).length;
    }
    expect(inStorm / all).toBeGreaterThan(0.7);
  });

  it("often last about as long as the protocol's timeouts", () => {
    const lengths = runs
      .flat()
      .filter(({ kind }) => kind === 'pause')
      .map((fault) => endOf(fault) - fault.at);
    const near = lengths.filter((length) => length >= SECOND / 8 && length <= SECOND / 2);
    expect(near.length / lengths.length).toBeGreaterThan(0.4);
    expect(near.some((length) => length < SECOND / 4) && near.some((length) => length > SECOND / 4)).toBe(true);
  });

  it('do not freeze or jitter monotonic clocks that leases rely on', () => {
    const clocks = new Set<unknown>();
    for (let seed = 0; seed < 100; seed += 1) {
      for (const fault of draw(seed, { trustsMonotonicClocks: true })) {
        if ((fault.kind === 'clock-drift' && fault.driftPpm === -1_000_000) || fault.kind === 'clock-jitter')
          clocks.add(fault.clock);
      }
    }
    expect([...clocks]).toEqual(['wall']);
  });
});
