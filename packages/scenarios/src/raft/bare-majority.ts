/**
 * Tests liveness when only a bare majority is left. In other scenarios all nodes recover, which can resolve a deadlock
 * and hide it. TigerBeetle's liveness mode is based on the same idea.
 */
import {
  defineScenario,
  MILLISECOND,
  MINUTE,
  SECOND,
  type Fault,
  type RandomStream,
  type Scenario,
} from '@barksim/authoring';
import {
  drawSeries,
  type Plan,
  type RandomStreams,
  type SeriesOptions,
  type Target,
} from '@barksim/authoring/protocols';
import { raftCluster } from './cluster.ts';
import type { RaftSettings } from './settings.ts';
import { DEFAULT_RAFT_SETTINGS, FAULTS_END_MICROS } from './settings.ts';

const SERVERS = [0, 1, 2];

/** Picks slow disks and small batches so that the servers' logs and terms diverge. */
function drawSettings(random: RandomStream): RaftSettings {
  return {
    ...DEFAULT_RAFT_SETTINGS,
    raft: {
      ...DEFAULT_RAFT_SETTINGS.raft,
      clusterSize: SERVERS.length,
      maxEntriesPerMessage: 4,
      preVote: random.chance(500_000),
      checkQuorum: random.chance(500_000),
    },
    disk: { syncMinMicros: MILLISECOND, syncMaxMicros: random.pick([5, 20, 40]) * MILLISECOND },
  };
}

const TIMES: SeriesOptions = {
  first: [300 * MILLISECOND, 700 * MILLISECOND],
  length: [50 * MILLISECOND, 900 * MILLISECOND],
  gap: [50 * MILLISECOND, 500 * MILLISECOND],
  overlaps: true,
  endMicros: FAULTS_END_MICROS,
};

function drawSingleServerFaults(random: RandomStream): Fault[] {
  return drawSeries(random, TIMES, (window) => {
    const node: Target = random.chance(500_000) ? 'leader' : random.pick(SERVERS);
    const candidates: Fault[] = [
      { kind: 'crash', nodes: [node], ...window },
      { kind: 'partition', groups: [[node], SERVERS], ...window },
      { kind: 'one-way-partition', from: SERVERS, to: [node], ...window },
      { kind: 'loss', ppm: 700_000, from: [node], ...window },
    ];
    return [random.pick(candidates)];
  });
}

/** Draws a plan in which one server crashes permanently during the last second of the fault period. */
export function drawBareMajority(streams: RandomStreams): Plan<RaftSettings> {
  const random = streams.stream('faults');
  const faults = drawSingleServerFaults(random);
  faults.push({
    kind: 'crash',
    nodes: [random.pick(SERVERS)],
    at: FAULTS_END_MICROS - random.int(0, SECOND),
    until: 60 * MINUTE,
  });
  return { settings: drawSettings(streams.stream('plan')), faults };
}

export const raftBareMajority: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/bare-majority',
  description:
    'one of three servers crashes permanently after many faults; the other two must make progress\n' +
    'Crashes, partitions and message loss make the terms and logs of three servers diverge. Then one server crashes ' +
    'permanently and all other faults end. Every election now needs both remaining servers, so a bug that keeps one ' +
    'of them from voting stops the cluster.',
  rules: {
    expectedCoverage: ['fault/crash', 'raft/candidate-to-leader', 'raft/pre-candidate-overtaken', 'raft/log-truncated'],
  },
  faults: { ...raftCluster.faults, draw: drawBareMajority },
});
