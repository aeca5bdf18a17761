/** Clocks that drift and jump. Raft uses clocks only for timeouts, so it must stay safe. */
import type { RaftSettings } from './settings.ts';
import { defineScenario, MILLISECOND, SECOND, type Fault, type RandomStream, type Scenario } from '@barksim/authoring';
import type { NodeClockOptions, Plan } from '@barksim/authoring/protocols';
import { raftChecksWithLiveness, raftCluster } from './cluster.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS } from './settings.ts';
import { raftZoo } from './zoo/index.ts';

const NODES = DEFAULT_RAFT_SETTINGS.raft.clusterSize + DEFAULT_RAFT_SETTINGS.clientCount;

/** Drift of up to 2 %, and offsets of up to half an hour. */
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

function drawClockFaults(random: RandomStream): Fault[] {
  const faults: Fault[] = [];
  for (
    let at = random.int(200 * MILLISECOND, 600 * MILLISECOND);
    at < FAULTS_END_MICROS;
    at += random.int(100 * MILLISECOND, 700 * MILLISECOND)
  ) {
    const until = Math.min(at + random.int(200 * MILLISECOND, 2 * SECOND), FAULTS_END_MICROS);
    const node = random.chance(400_000) ? 'leader' : random.int(0, NODES - 1);
    const shape = random.int(0, 3);
    if (shape === 0)
      faults.push({ kind: 'clock-step', nodes: [node], stepMicros: random.int(-60 * SECOND, 60 * SECOND), at, until });
    else if (shape === 1)
      faults.push({
        kind: 'pause',
        nodes: [node],
        at,
        until: Math.min(at + random.int(MILLISECOND, 600 * MILLISECOND), FAULTS_END_MICROS),
      });
    else faults.push({ kind: 'clock-drift', nodes: [node], driftPpm: random.int(-450_000, 450_000), at, until });
  }
  return faults;
}

function draw(plan: RandomStream, faults: RandomStream): Plan<RaftSettings> {
  return { settings: { ...DEFAULT_RAFT_SETTINGS, clocks: drawClocks(plan) }, faults: drawClockFaults(faults) };
}

export const raftClockSkew: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/clock-skew',
  description:
    'clocks drift by up to 45 % and jump, and nodes are paused\n' +
    'Clocks run fast or slow, wall clocks jump by up to a minute, and nodes are paused. Followers time out too ' +
    'early, and leaders lose their leadership. Safety does not depend on timing (§5.6).',
  bugs: raftZoo.filter((bug) => bug.id !== 'E9'),
  rules: { expectedCoverage: ['fault/clock-drift', 'fault/clock-step', 'fault/pause', 'raft/leader-to-follower'] },
  faults: { ...raftCluster.faults, draw: (streams) => draw(streams.stream('plan'), streams.stream('faults')) },
  checks: raftChecksWithLiveness,
});
