import {
  learnAndDraw,
  MILLISECOND,
  SECOND,
  SeededStreams,
  type AnyProgram,
  type Fault,
  type ImpairmentLimit,
  type NodeId,
} from '@barksim/sim-core';
import { WorldSource, type World } from '@barksim/sim-core/internal';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { defineScenario, group } from '../../src/index.ts';
import { BUILT_IN_KINDS, builtInKind } from '../../src/random-faults/kinds/built-in.ts';
import { drawKind } from '../../src/random-faults/kinds/generator.ts';

it('every built-in fault kind has a generator', () => {
  expect(BUILT_IN_KINDS.filter((each) => !('draw' in each || 'drawFields' in each))).toEqual([]);
});

it.each([
  ['never has space left without partial writes', [], [false]],
  ['sometimes has space left with partial writes', ['partial-writes'], [false, true]],
])('a randomly drawn full disk %s', (_claim, features, hasSpace) => {
  const definition = builtInKind('disk-full');
  const cluster: any = { nodeCount: 1, servers: [0], roles: [], endMicros: 5_000_000, nodeKinds: [{ features }] };
  const random = new SeededStreams('1').stream('faults');
  const faults = Array.from({ length: 20 }, () =>
    drawKind(definition, { random, cluster, at: 0, until: 1_000 }),
  ).flat();
  expect(new Set(faults.map((fault) => 'capacityBytes' in fault))).toEqual(new Set(hasSpace));
});

/** Draws a kind 300 times for five servers. Returns the faults of each draw, which may last from 1 to 3 seconds. */
function drawMany(kind: Fault['kind'], more: object = {}): any[][] {
  const cluster: any = { nodeCount: 5, servers: [0, 1, 2, 3, 4], roles: [], endMicros: 4 * SECOND, ...more };
  const drawing = { random: new SeededStreams('1').stream('faults'), cluster, at: SECOND, until: 3 * SECOND };
  return Array.from({ length: 300 }, () => [...drawKind(builtInKind(kind), drawing)]);
}

it('a random partial partition can be a bridge, a chain or a ring', () => {
  const countPeers = ({ pairs }: any, node: NodeId): number =>
    4 - pairs.filter((pair: NodeId[]) => pair.includes(node)).length;
  const shapes = drawMany('partial-partition').map(([fault]) =>
    [0, 1, 2, 3, 4]
      .map((node) => countPeers(fault, node))
      .sort((a, b) => a - b)
      .join(''),
  );
  expect(shapes).toEqual(expect.arrayContaining(['22224', '11222', '22222']));
});

it('random loss can come in bursts, or take the same links down repeatedly', () => {
  const draws = drawMany('loss');
  expect(draws.some(([fault]) => 'burstPpm' in fault)).toBe(true);
  const [outgoing, incoming, next] = draws.find((faults) => faults.length > 2 && 'from' in faults[0])!;
  expect(incoming).toMatchObject({ ppm: 1_000_000, to: outgoing.from, at: outgoing.at });
  expect(next).toEqual({ ...outgoing, at: next.at, until: next.until });
  expect(next.at).toBeGreaterThan(outgoing.until);
});

it('late copies of messages arrive before the faults end', () => {
  const late = drawMany('duplication')
    .flat()
    .filter((fault) => 'afterMicros' in fault);
  expect(late).not.toEqual([]);
  expect(
    late.filter(({ until, afterMicros, spreadMicros }) => until + afterMicros + spreadMicros > 4 * SECOND),
  ).toEqual([]);
});

describe.each(['crash', 'kill'] as const)('a random %s', (kind) => {
  it('can be a quick restart, a boot loop, or several outages that end together', () => {
    const draws = drawMany(kind);
    const pairs = draws.filter((faults) => faults.length > 1);
    expect(draws.some(([{ at, until }]) => until === at + 1)).toBe(true);
    expect(pairs.some(([first, second]) => first.nodes === second.nodes && first.until < second.at)).toBe(true);
    expect(pairs.some(([first, second]) => first.at !== second.at && first.until === second.until)).toBe(true);
  });

  it('is a single outage if nodes are slow to boot', () => {
    expect(drawMany(kind, { nodeKinds: [{ eventCost: 50 }] }).filter((faults) => faults.length > 1)).toEqual([]);
  });
});

it.each(['crash', 'kill', 'loss'] as const)('%s only draws its own kind, within its time', (kind) => {
  const faults = drawMany(kind, { versions: ['next'] }).flat();
  const isInTime = ({ at, until }: any): boolean => SECOND <= at && at < until && until <= 3 * SECOND;
  expect(faults.filter((fault) => fault.kind !== kind || !isInTime(fault))).toEqual([]);
});

const END_MICROS = 3 * SECOND;
const RECOVERY_MICROS = 100 * MILLISECOND;

/** Allows only one of nodes 0 to 2 to be impaired at a time. The limit doesn't apply to nodes 3 and 4. */
const limit: ImpairmentLimit = { nodes: [0, 1, 2], mostImpaired: 1, recoveryMicros: RECOVERY_MICROS };

/** A program that handles an event every five milliseconds. */
const ticking: AnyProgram = {
  kind: 'ticking',
  messageTypes: [],
  timerTypes: ['Tick'],
  start: (host) => ({ timer: host.after(5 * MILLISECOND, { type: 'Tick' }) }),
  onMessage() {},
  onTimer: (_state, _timer, host) => void host.after(5 * MILLISECOND, { type: 'Tick' }),
};

function faultsDrawn(kind: Fault['kind']): Fault[] {
  const scenario = defineScenario({ name: 'short', nodes: { n: [3, ticking] }, duration: '1s', faults: [kind] });
  return Array.from({ length: 20 }, (_, seed) => learnAndDraw(scenario, `${seed}`).faults).flat();
}

it('disk errors fit into a run that is too short for a restart', () => {
  const faults = faultsDrawn('disk-errors');
  expect(faults).not.toEqual([]);
  expect(faults.filter((fault) => fault.at < 0 || ('until' in fault && fault.until! <= fault.at))).toEqual([]);
});

it('a kill only switches versions if there are any, and then rolls back', () => {
  expect(faultsDrawn('kill').filter((fault) => 'version' in fault)).toEqual([]);
  expect(drawMany('kill', { versions: ['next'] }).find(([fault]) => 'version' in fault)).toMatchObject([
    { version: 'next', at: SECOND },
    { version: 'original', until: 3 * SECOND },
  ]);
});

it('a slow node only gets a longer service time if the servers have a capacity', () => {
  const isScaled = (hasCapacity: boolean): boolean =>
    drawMany('slow-node', { hasCapacity }).some(([fault]) => 'percent' in fault);
  expect([isScaled(false), isScaled(true)]).toEqual([false, true]);
});

function worldWith(faults: readonly Fault[], limits: readonly ImpairmentLimit[]): World {
  const scenario = defineScenario({
    name: 'ticking',
    nodes: { n: group(ticking, { count: 5 }) },
    duration: '10s',
    faults: { kinds: [], budget: { limits } },
  });
  const world = new WorldSource(scenario, '1', { plan: { settings: null, faults } }).create({});
  world.bootAll();
  return world;
}

/** Returns random faults of every kind that applies to state machines. */
function drawFaults(seed: number): Fault[] {
  const random = new SeededStreams(`${seed}`).stream('faults');
  const servers = [0, 1, 2, 3, 4];
  const cluster = { nodeCount: 5, servers, roles: [], endMicros: END_MICROS, trustsMonotonicClocks: false };
  const kinds = BUILT_IN_KINDS.filter(({ needs }) => needs === undefined);
  return Array.from({ length: 12 }, () => {
    const at = random.int(0, 2 * SECOND);
    const until = at + random.int(MILLISECOND, SECOND / 2);
    return drawKind(random.pick(kinds), { random, cluster, at, until });
  }).flat();
}

function isStopped({ nodes }: World, node: NodeId): boolean {
  const { isUp, pauseCount, stuckRequests } = nodes[node]!;
  return !isUp || pauseCount > 0 || stuckRequests.length > 0;
}

function isCut({ network }: World, from: NodeId, to: NodeId): boolean {
  const link = network.link(from, to);
  return link.cutBy.length > 0 || (link.hasImpairments && link.impairments.blockedBy.length > 0);
}

/** Whether both nodes are up and can reach each other. */
function isWorking(world: World, [one, other]: readonly [NodeId, NodeId]): boolean {
  const isConnected = !isCut(world, one, other) && !isCut(world, other, one);
  return isConnected && !isStopped(world, one) && !isStopped(world, other);
}

describe('with random faults of all kinds, an impairment limit', () => {
  it('keeps two of three nodes up and connected at every moment, with time to recover in between', SLOW, () => {
    const pairs = [
      [0, 1],
      [0, 2],
      [1, 2],
    ] as const;
    const exceeded: string[] = [];
    for (let seed = 0; seed < 40; seed += 1) {
      const world = worldWith(drawFaults(seed), [limit]);
      const lastImpairedAt = pairs.map(() => -Infinity);
      while (world.step(END_MICROS)) {
        for (const [at, pair] of pairs.entries()) if (!isWorking(world, pair)) lastImpairedAt[at] = world.nowMicros;
        if (world.nowMicros - Math.min(...lastImpairedAt) <= RECOVERY_MICROS)
          exceeded.push(`seed ${seed}, event ${world.eventCount}`);
      }
    }
    expect(exceeded).toEqual([]);
  });

  it('skips few faults and never blocks an entire kind', SLOW, () => {
    const drawn: string[] = [];
    const started: string[] = [];
    for (let seed = 0; seed < 120; seed += 1) {
      const faults = drawFaults(seed);
      const world = worldWith(faults, [limit]);
      world.runUntil(END_MICROS);
      drawn.push(...faults.map(({ kind }) => kind));
      started.push(...world.faults.fired.map((position) => faults[position]!.kind));
    }
    expect(new Set(started)).toEqual(new Set(drawn));
    expect(started.length / drawn.length).toBeGreaterThan(0.8);
  });
});
