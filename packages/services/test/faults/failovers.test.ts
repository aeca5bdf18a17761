import { listFailovers, takeTurn, type FailoverOptions } from '@barksim/authoring/internal';
import { expect, it } from 'vitest';
import { defineScenario, type ScenarioOptions } from '@barksim/authoring';
import { callFromEventLoop, learnAndDraw, SECOND, SeededStreams, type Fault } from '@barksim/sim-core';
import { drawSteps, type FaultNeeds } from '../../src/workload/draw-workload.ts';
import { processOf } from '../support/run-programs.ts';

/** Returns a ready-made server that keeps a connection to `peer`. */
function serverOf(peer: string) {
  const code = `import net from 'node:net';
    net.createServer((socket) => socket.resume()).listen(80);
    setTimeout(() => net.connect(80, '${peer}'), 100);`;
  return { ...processOf('server', code), isReadyMade: true };
}

/** Returns the faults for the first few odd-numbered seeds. */
function drawOddSeeds(options: Partial<ScenarioOptions<any, any>> = {}): Promise<(readonly Fault[])[]> {
  const nodes = { db: [2, serverOf('db1')], watcher: serverOf('db1'), single: serverOf('single') };
  const scenario = defineScenario({ name: 'replicated', nodes, duration: '30s', ...options });
  return callFromEventLoop(() => Array.from({ length: 12 }, (_, i) => learnAndDraw(scenario, `${2 * i + 1}`).faults));
}

function victimOf(fault: Fault): unknown {
  return fault.kind === 'partition' ? fault.groups[0]![0] : (fault as Fault & { nodes: number[] }).nodes[0];
}

it('every other seed takes down interconnected servers, one at a time', async () => {
  const plans = await drawOddSeeds({ faults: { except: ['crash'] } });
  expect(plans.slice(0, 6).map(([first]) => victimOf(first!))).toEqual([0, 1, 2, 0, 1, 2]);
  expect(new Set(plans.flat().map(({ kind }) => kind))).toEqual(new Set(['partition', 'pause']));
  for (const faults of plans as (readonly { at: number; until: number }[])[])
    for (const [position, { at, until }] of faults.entries()) {
      expect(until - at).toBeGreaterThanOrEqual(3.5 * SECOND);
      expect(at).toBeGreaterThan(faults[position - 1]?.until ?? 0);
    }
});

it('a partitioned member sometimes crashes before its data is replicated', async () => {
  const plans = await drawOddSeeds();
  const twice = plans.find(([first, second]) => second !== undefined && victimOf(first!) === victimOf(second));
  expect(twice?.slice(0, 2).map(({ kind }) => kind)).toEqual(['partition', 'crash']);
});

it('failovers only use the fault kinds and groups that the scenario allows', async () => {
  const faults = (await drawOddSeeds({ faults: { kinds: ['crash'], on: ['db'] } })).flat();
  expect(new Set(faults.map((fault) => `${fault.kind} ${victimOf(fault)}`))).toEqual(new Set(['crash 0', 'crash 1']));
});

/** Node 0 is a primary, 1 its replica, 2 to 4 are their watchers, and 5 is a client. */
function drawRuns(count: number, changes: Partial<FailoverOptions> = {}): Fault[][] {
  const shared = { members: [0, 1, 2, 3, 4], clients: [5] };
  const memberGroups = [
    { ...shared, nodes: [0, 1], replaceable: [0] },
    { ...shared, nodes: [2, 3, 4], replaceable: [2, 3, 4] },
  ];
  const usual = { servers: [0, 1, 2, 3, 4, 5], stops: ['kill'], endMicros: 15 * SECOND, draws: () => true } as const;
  const sorts = [() => [], ...listFailovers({ ...usual, memberGroups, ...changes })];
  return Array.from({ length: count }, (_, place) => {
    const { item: draw, turn } = takeTurn(sorts, place);
    return draw(new SeededStreams(`${place}`).stream('faults'), turn);
  });
}

const victimsOf = (runs: Fault[][], kind: Fault['kind']): unknown[] =>
  runs.flat().flatMap((fault) => (fault.kind === kind ? [victimOf(fault)] : []));

it('every third run with failovers loses one member that the others can replace', () => {
  expect(victimsOf(drawRuns(18), 'lost-member')).toEqual([0, 2, 0, 3, 0, 4]);
});

it('no member is lost if the scenario excludes the node or the fault kind', () => {
  expect(victimsOf(drawRuns(9, { servers: [0, 1] }), 'lost-member')).toEqual([0, 0, 0]);
  expect(victimsOf(drawRuns(9, { draws: (kind) => kind !== 'lost-member' }), 'lost-member')).toEqual([]);
});

it("each group's first member refuses connections, once on its own and once while its clients start", () => {
  const runs = drawRuns(15).filter(([first]) => first?.kind === 'refused-connections');
  expect(runs.map((faults) => faults.map(victimOf))).toEqual([[0], [2], [0, 5], [2, 5], [1]]);
});

it.each<[string, Omit<FaultNeeds, 'timeouts'>]>([
  ['continue during the failovers', { load: 'spread', minMicros: 60 * SECOND }],
  ['take no longer than a busy system can afford', { load: 'long', affordableMicros: 60 * SECOND }],
])('the steps %s', (_claim, needs) => {
  const shape = { names: ['a'], maxClients: 3, maxSteps: 200, maxPauseMicros: undefined, startMicros: 0 };
  const random = new SeededStreams('1').stream('steps');
  const { atMicros } = drawSteps(random, { ...shape, stepMicros: {} }, { ...needs, timeouts: [] }).at(-1)!;
  expect(atMicros).toBeGreaterThan(25 * SECOND);
  expect(atMicros).toBeLessThan(75 * SECOND);
});
