import { SECOND, SeededStreams, type Fault, type Plan } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { RaftSettings } from '../../../src/raft/settings.ts';
import { raftSwarm } from '../../../src/raft/swarm.ts';

const plans = Array.from({ length: 400 }, (_, seed) => raftSwarm.draw(new SeededStreams(`situations ${seed}`)));

function has(plan: Plan, isMeant: (fault: Fault, settings: RaftSettings) => boolean): boolean {
  return plan.faults.some((fault) => isMeant(fault, plan.settings as RaftSettings));
}

describe('some runs of raft/swarm have', () => {
  it.each<[string, (plan: Plan) => boolean]>([
    [
      'a pause of all clients for at least one second',
      (plan) =>
        has(
          plan,
          (fault, { raft, clientCount }) =>
            fault.kind === 'pause' &&
            fault.until! - fault.at >= SECOND &&
            fault.nodes.filter((node) => (node as number) >= raft.clusterSize).length === clientCount,
        ),
    ],
    [
      'a crash while a server installs a snapshot',
      (plan) =>
        has(plan, (fault) => fault.kind === 'crash-at' && fault.handling?.startsWith('install-snapshot') === true),
    ],
    [
      'snapshots with many chunks',
      ({ settings }) => [3, 4, 5, 6, 7, 8, 9, 10].includes((settings as RaftSettings).raft.snapshotChunkBytes),
    ],
    [
      'a voter that is cut off from the leader, while other servers restart',
      (plan) =>
        has(
          plan,
          (cut) =>
            cut.kind === 'partial-partition' &&
            cut.pairs[0]![0] === 'leader' &&
            has(plan, ({ kind, at }) => kind === 'restart' && at === cut.at),
        ),
    ],
  ])('%s', (_, isDrawn) => {
    const count = plans.filter(isDrawn).length;
    expect(count).toBeGreaterThan(4);
    expect(count).toBeLessThan(80);
  });
});
