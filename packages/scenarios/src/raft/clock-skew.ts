/** Tests drifting and jumping clocks. Raft only uses clocks for timeouts here, so safety must not be affected. */
import type { RaftSettings } from './settings.ts';
import { defineScenario, MILLISECOND, SECOND, type Fault, type RandomStream, type Scenario } from '@barksim/authoring';
import { drawSeries, type NodeClockOptions, type Plan, type SeriesOptions } from '@barksim/authoring/protocols';
import { raftChecksWithLiveness, raftCluster } from './cluster.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS } from './settings.ts';
import { raftZoo } from './zoo/index.ts';

const NODES = DEFAULT_RAFT_SETTINGS.raft.clusterSize + DEFAULT_RAFT_SETTINGS.clientCount;

/** Gives each clock up to 2% drift and an offset of up to half an hour. */
function drawClocks(random: RandomStream): NodeClockOptions[] {
  const clocks: NodeClockOptions[] = [];
  for (let node = 0; node < NODES; node += 1) {
    clocks.push({
      wallOffsetMicros: random.int(-1_800 * SECOND, 1_800 * SECOND),
      driftPpm: random.int(-20_000, 20_000),
    });
  }
  return clocks;
}

const TIMES: SeriesOptions = {
  first: [200 * MILLISECOND, 600 * MILLISECOND],
  length: [200 * MILLISECOND, 2 * SECOND],
  gap: [100 * MILLISECOND, 700 * MILLISECOND],
  overlaps: true,
  endMicros: FAULTS_END_MICROS,
};

function drawClockFaults(random: RandomStream): Fault[] {
  return drawSeries(random, TIMES, ({ at, until }) => {
    const nodes = [random.chance(400_000) ? 'leader' : random.int(0, NODES - 1)];
    const kind = random.pick(['clock-step', 'pause', 'clock-drift', 'clock-drift'] as const);
    if (kind === 'clock-step') return [{ kind, nodes, stepMicros: random.int(-60 * SECOND, 60 * SECOND), at, until }];
    if (kind === 'clock-drift') return [{ kind, nodes, driftPpm: random.int(-450_000, 450_000), at, until }];
    return [{ kind, nodes, at, until: Math.min(at + random.int(MILLISECOND, 600 * MILLISECOND), FAULTS_END_MICROS) }];
  });
}

function draw(plan: RandomStream, faults: RandomStream): Plan<RaftSettings> {
  return { settings: { ...DEFAULT_RAFT_SETTINGS, clocks: drawClocks(plan) }, faults: drawClockFaults(faults) };
}

export const raftClockSkew: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/clock-skew',
  description:
    'clocks drift by up to 45% and jump, and nodes are paused\n' +
    'Clocks run fast or slow, wall clocks jump by up to a minute, and nodes are paused. Followers time out too ' +
    'early, and leaders are deposed. Safety does not depend on timing (§5.6).',
  bugs: raftZoo.filter((bug) => bug.id !== 'E9'),
  rules: { expectedCoverage: ['fault/clock-drift', 'fault/clock-step', 'fault/pause', 'raft/leader-to-follower'] },
  faults: { ...raftCluster.faults, draw: (streams) => draw(streams.stream('plan'), streams.stream('faults')) },
  checks: raftChecksWithLiveness,
});
