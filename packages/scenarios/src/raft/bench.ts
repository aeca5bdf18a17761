/** The benchmark scenario: a cluster under common faults. */
import {
  defineScenario,
  MILLISECOND,
  MINUTE,
  SECOND,
  type Fault,
  type RandomStream,
  type Scenario,
} from '@barksim/authoring';
import { drawSeries, QUIET_LINK, type SeriesOptions, type Target } from '@barksim/authoring/protocols';
import { raftCluster } from './cluster.ts';
import type { RaftSettings } from './settings.ts';
import { DEFAULT_RAFT_SETTINGS } from './settings.ts';

const SETTINGS: RaftSettings = {
  ...DEFAULT_RAFT_SETTINGS,
  network: {
    defaults: { ...QUIET_LINK, lossPpm: 50_000, duplicatePpm: 20_000, duplicateSpreadMicros: 2 * MILLISECOND },
  },
  quietFromMicros: null,
};

const SERVERS = [0, 1, 2, 3, 4];

const TIMES: SeriesOptions = {
  first: [SECOND, 3 * SECOND],
  length: [200 * MILLISECOND, 2 * SECOND],
  gap: [SECOND, 3 * SECOND],
  overlaps: true,
  endMicros: Infinity,
  startsBeforeMicros: 2 * MINUTE,
};

/** Draws a partition or crash roughly every two seconds, each lasting about a second. */
function drawFaults(random: RandomStream): Fault[] {
  return drawSeries(random, TIMES, (window) => {
    const node: Target = random.chance(300_000) ? 'leader' : random.pick(SERVERS);
    if (random.chance(500_000)) return [{ kind: 'crash', nodes: [node], ...window }];
    return [{ kind: 'partition', groups: [[node, random.pick(SERVERS)], SERVERS], ...window }];
  });
}

export const raftBench: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/bench',
  description:
    'message loss, duplication, partitions and crashes; used by the benchmarks\n' +
    'Five servers and three clients on a network that loses 5% and duplicates 2% of all messages, with a crash ' +
    'or a partition about every two seconds. All properties except progress are checked.',
  bugs: [],
  rules: { expectedCoverage: ['fault/partition', 'fault/crash'] },
  faults: {
    ...raftCluster.faults,
    draw: (streams) => ({
      settings: SETTINGS,
      faults: drawFaults(streams.stream('faults')),
    }),
  },
});
