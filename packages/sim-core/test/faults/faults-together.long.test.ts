/** After any combination of overlapping faults has ended, links, disks, clocks and nodes are healthy again. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Link } from '../../src/network/link.ts';
import { FAULT_DEFINITIONS, type Fault, type LivenessDemand, type Scenario } from '../../src/index.ts';
import { WorldSource, type World } from '../../src/internal.ts';
import { faultOf, vulnerableRing } from '../support/field-values.ts';
import { linksOf } from '../support/inbox-worlds.ts';

const LAST_END = 300_000;
const lasting = FAULT_DEFINITIONS.filter(({ isMomentary }) => isMomentary !== true);

/** Generates a fault that has a duration and extreme field values. */
const anyFault = fc
  .record({
    definition: fc.constantFrom(...lasting),
    picks: fc.array(fc.nat(5), { minLength: 8, maxLength: 8 }),
    at: fc.nat(200_000),
    length: fc.nat(90_000),
    node: fc.nat(4),
  })
  .map(({ definition, picks, at, length, node }): Fault => {
    let field = 0;
    const fault = faultOf(
      definition,
      (values) => values[(picks[field++ % picks.length] as number) % values.length],
    ) as Record<string, unknown>;
    if ('nodes' in fault && definition.family !== 'partitions') fault['nodes'] = [node];
    if ('healSpreadMicros' in fault) fault['healSpreadMicros'] = picks[0];
    return { ...fault, at, until: at + length } as unknown as Fault;
  });

function worldOf(scenario: Scenario, seed: string, liveness = false): World {
  const world = new WorldSource(scenario, seed, liveness ? { liveness } : {}).create();
  world.bootAll();
  return world;
}

const linkAsItIs = ({
  cutBy,
  isPlain,
  lossPpm,
  duplicatePpm,
  duplicateSpreadMicros,
  reorderPpm,
  reorderWindowMicros,
  extraMicros,
  delay,
}: Link): object => ({
  cutBy,
  isPlain,
  lossPpm,
  duplicatePpm,
  duplicateSpreadMicros,
  reorderPpm,
  reorderWindowMicros,
  extraMicros,
  delay,
});

/** The current effects of faults on links, disks, clocks and nodes. Lost data and version switches are not included. */
function conditions(world: World): object {
  return {
    active: world.faults.core === null ? world.faults.active : [],
    links: linksOf(world).map(linkAsItIs),
    nodes: world.nodes.map(({ pauseCount, stuckRequests, work, disk, clock }) => ({
      pauseCount,
      stuckRequests,
      work: [work.slowMicros, work.servicePercent],
      disk: [disk.extraSyncMicros, disk.conditions, disk.syncTimer.save().held, disk.syncTimer.save().stalledSince],
      clock: [clock.driftPpm, clock.wallOffsetMicros],
    })),
    hasCallFaults: world.faults.core === null && world.faults.calls.isActive,
  };
}

const healthy = conditions(worldOf(vulnerableRing([]), '1'));

describe('any combination of overlapping faults', () => {
  it('leaves all nodes, links, disks and clocks healthy afterward', async () => {
    await fc.assert(
      fc.property(fc.array(anyFault, { maxLength: 8 }), fc.nat(99), (faults, seed) => {
        const world = worldOf(vulnerableRing(faults), String(seed));
        // A node that stopped because of a disk error restarts one second later.
        world.runUntil(LAST_END + 1_100_000);
        expect(conditions(world)).toEqual(healthy);
        expect(world.nodes.map(({ name, isUp }) => [name, isUp])).toEqual(world.nodes.map(({ name }) => [name, true]));
      }),
      { seed: 3, numRuns: 150 },
    );
  });

  it('stops affecting the core once a liveness phase starts', async () => {
    const everybody = { members: [0, 1, 2, 3, 4], clients: [] };
    const demand: LivenessDemand = {
      property: 'test/heals',
      expected: 'health',
      chooseCore: () => everybody,
      check: () => undefined,
    };
    await fc.assert(
      fc.property(fc.array(anyFault, { maxLength: 8 }), fc.nat(99), fc.nat(LAST_END), (faults, seed, atMicros) => {
        const ring = vulnerableRing(faults);
        const scenario: Scenario = {
          ...ring,
          build: (...given) => ({ ...ring.build(...given), liveness: demand }),
          withLiveness: (plan) => ({ ...plan, liveness: { atMicros, boundMicros: 2_000_000, core: null } }),
        };
        const world = worldOf(scenario, String(seed), true);
        world.runUntil(atMicros);
        expect(conditions(world)).toEqual(healthy);
        world.runUntil(atMicros + 1_100_000);
        expect(world.nodes.map(({ name, isUp }) => [name, isUp])).toEqual(world.nodes.map(({ name }) => [name, true]));
      }),
      { seed: 4, numRuns: 150 },
    );
  });
});
