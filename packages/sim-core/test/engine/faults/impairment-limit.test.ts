import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND, type Fault, type ImpairmentLimit } from '../../../src/index.ts';
import type { World } from '../../../src/internal.ts';
import { inbox, worldOf } from '../../support/inbox-worlds.ts';

const END_MICROS = 3 * SECOND;
const RECOVERY_MICROS = 100 * MILLISECOND;

/** Allows one of the nodes 0 to 2 to be impaired. Nodes 3 and 4 are unlimited. */
const limit: ImpairmentLimit = { nodes: [0, 1, 2], mostImpaired: 1, recoveryMicros: RECOVERY_MICROS };

/** A program that handles an event every five milliseconds. */
const ticking = inbox({
  start: (host) => void host.after(5 * MILLISECOND, { type: 'Tick' }),
  onTimer: (_state, _timer, host) => void host.after(5 * MILLISECOND, { type: 'Tick' }),
});

function worldWith(faults: readonly Fault[], limits: readonly ImpairmentLimit[]): World {
  return worldOf({ programs: Array.from({ length: 5 }, () => ticking), faults, spec: { budget: { limits } } });
}

/** The start times of the faults that the limit allows. */
function startedAt(faults: readonly Fault[], limits: readonly ImpairmentLimit[] = [limit]): number[] {
  const world = worldWith(faults, limits);
  world.runUntil(END_MICROS);
  return world.faults.fired.map((position) => faults[position]!.at);
}

describe('an impairment limit', () => {
  it('skips a fault that would impair a second node, until the first has recovered', () => {
    const faults: readonly Fault[] = [
      { kind: 'crash', at: 100_000, until: 200_000, nodes: [0] },
      { kind: 'pause', at: 150_000, until: 160_000, nodes: [1] },
      { kind: 'kill', at: 250_000, until: 260_000, nodes: [1] },
      { kind: 'kill', at: 270_000, until: 270_001, nodes: [0] },
      { kind: 'isolation', at: 400_000, until: 500_000, nodes: [1] },
    ];
    expect(startedAt(faults)).toEqual([100_000, 270_000, 400_000]);
  });

  it('counts a permanent fault for the rest of the run', () => {
    const faults: readonly Fault[] = [
      { kind: 'crash', at: 100_000, nodes: [0] },
      { kind: 'crash', at: 2_900_000, until: 2_910_000, nodes: [1] },
    ];
    expect(startedAt(faults)).toEqual([100_000]);
  });

  it('ignores slow nodes, lossy links and nodes outside the limit', () => {
    const faults: readonly Fault[] = [
      { kind: 'crash', at: 100_000, nodes: [0, 3, 4] },
      { kind: 'slow-node', at: 200_000, nodes: [1, 2], handlerMicros: 200 },
      { kind: 'loss', at: 300_000, ppm: 999_999 },
      { kind: 'clock-drift', driftPpm: -1_000_000, at: 400_000, nodes: [1, 2], clock: 'wall' },
      { kind: 'pause', at: 500_000, nodes: [3, 4] },
    ];
    expect(startedAt(faults)).toHaveLength(faults.length);
  });

  const all: ImpairmentLimit = { nodes: [0, 1, 2, 3, 4], mostImpaired: 1 };
  it.each<[string, Fault, number]>([
    [
      'the smaller side of a partition',
      {
        kind: 'partition',
        at: 0,
        groups: [
          [3, 0],
          [1, 2, 4],
        ],
      },
      2,
    ],
    ['all but the largest of several groups', { kind: 'partition', at: 0, groups: [[0], [1], [2, 3, 4]] }, 2],
    ['one node of a separated pair', { kind: 'partial-partition', at: 0, pairs: [[0, 1]] }, 1],
    ['one node that several others cannot reach', { kind: 'one-way-partition', at: 0, from: [0], to: [1, 2, 3] }, 1],
    ['nodes behind links that lose every message', { kind: 'loss', at: 0, ppm: 1_000_000, to: [0, 1] }, 2],
    ['nodes whose messages are held', { kind: 'one-way-partition', hold: true, at: 0, from: [], to: [] }, 4],
  ])('counts %s as impaired', (_, fault, impaired) => {
    expect(startedAt([fault], [{ ...all, mostImpaired: impaired }])).toEqual([0]);
    expect(startedAt([fault], [{ ...all, mostImpaired: impaired - 1 }])).toEqual([]);
  });

  it('counts a node that is cut off from one of its dependencies', () => {
    const fault: Fault = { kind: 'partition', at: 0, groups: [[0, 1, 2], [3]] };
    expect(startedAt([fault], [limit])).toEqual([0]);
    expect(startedAt([fault], [{ ...limit, mustReach: [4] }])).toEqual([0]);
    expect(startedAt([fault], [{ ...limit, mustReach: [3] }])).toEqual([]);
  });

  it('counts a program that stopped because of a disk error', () => {
    const stopping = inbox({
      onTimer: (_state, _timer, { disk }) => disk.cell('a').write(1),
      start: (host) => void host.after(100_000, { type: 'Tick' }),
    });
    const faults: readonly Fault[] = [
      { kind: 'disk-errors', operation: 'write', at: 50_000, until: 110_000, nodes: [0], ppm: 1_000_000 },
      { kind: 'crash', at: 500_000, until: 600_000, nodes: [1] },
      { kind: 'crash', at: 1_500_000, until: 1_600_000, nodes: [1] },
    ];
    const world = worldOf({ programs: [stopping, ticking, ticking], faults, spec: { budget: { limits: [limit] } } });
    world.runUntil(END_MICROS);
    expect(world.faults.fired).toEqual([0, 2]);
  });
});
