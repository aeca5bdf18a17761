/** The main scenario for fuzzing Raft. Each seed picks its own cluster, network, disks, clocks, workload and faults. */
import { defineScenario, liveness, type Check, type Scenario } from '@barksim/authoring';
import {
  drawsTriggers,
  pickSpecialRun,
  type DrawPurpose,
  type Plan,
  type RandomStreams,
} from '@barksim/authoring/protocols';
import { PHASE_PPM, phaseMayLack } from '../swarm-phase.ts';
import { drawBareMajority } from './bare-majority.ts';
import { raftChecks, raftCluster } from './cluster.ts';
import { withTrueDriftBound } from './drift-bound.ts';
import { drawLeaseReads } from './lease-reads.ts';
import { raftLiveness } from './liveness.ts';
import { CORE_CONVERGES } from './properties/property-names.ts';
import type { RaftSettings } from './settings.ts';
import { drawFaults, raftBudget, SWARM_FAULT_KINDS, withRaftSurvivors } from './swarm/draw-faults.ts';
import { drawMembership } from './swarm/draw-membership.ts';
import { drawSettings } from './swarm/draw-settings.ts';
import { drawSituations } from './swarm/draw-situations.ts';
import { withRevealingClients, withTriggers } from './swarm/draw-triggers.ts';

/**
 * How often a run uses the settings and faults of `raft/lease-reads` or `raft/bare-majority`, in parts per million. The
 * bugs that those scenarios target need combinations that independent random choices rarely produce.
 */
const LEASE_READS_PPM = 120_000;
const BARE_MAJORITY_PPM = 50_000;

interface SwarmSettings extends RaftSettings {
  /** The scenario whose settings and faults this run uses, if any. */
  readonly focus?: 'lease-reads' | 'bare-majority';
}

const SPECIAL_RUNS = [
  { focus: 'lease-reads', ppm: LEASE_READS_PPM, draw: (streams: RandomStreams) => drawLeaseReads(streams, true) },
  { focus: 'bare-majority', ppm: BARE_MAJORITY_PPM, draw: drawBareMajority },
] as const;

function draw(streams: RandomStreams, _settings: unknown, purpose: DrawPurpose): Plan<SwarmSettings> {
  const special = pickSpecialRun(streams.stream('plan/focus'), SPECIAL_RUNS);
  if (special !== undefined) return withFocus(special.focus, special.draw(streams));
  const random = streams.stream('plan/triggers');
  const hasTriggers = drawsTriggers(random, purpose);
  const usual = drawSettings(streams);
  const drawn = drawMembership(
    streams.stream('plan/membership'),
    hasTriggers ? withRevealingClients(random, usual) : usual,
  );
  const { settings } = drawn;
  const faults = [...drawFaults(streams, settings), ...drawn.faults, ...drawSituations(streams, settings)];
  const plan = { settings: withTrueDriftBound(settings, faults), faults };
  return withRaftSurvivors(streams, hasTriggers ? withTriggers(random, plan, purpose) : plan);
}

function withFocus(focus: NonNullable<SwarmSettings['focus']>, { settings, faults }: Plan): Plan<SwarmSettings> {
  return { settings: { ...settings, focus }, faults };
}

/**
 * Returns the liveness check, which heals a majority of the servers in some runs and expects them to make progress.
 * It's off if the run uses another scenario's settings and faults, or if membership changes could alter the quorum.
 */
function phaseOf(settings: SwarmSettings): Check {
  const mayHavePhase = settings.focus === undefined && settings.operators.length === 0;
  return liveness({ ...raftLiveness(settings), ppm: mayHavePhase ? PHASE_PPM : 0 });
}

export const raftSwarm: Scenario = defineScenario({
  ...raftCluster,
  name: 'raft/swarm',
  description:
    'each seed picks its own cluster, timeouts, network, disks, workload and faults\n' +
    'Runs have two to seven servers and one to five clients. Each run enables a random set of fault kinds, each at ' +
    'its own intensity. Many faults last about one election timeout, and many target the leader. In a quarter of ' +
    "the runs, faults are triggered by events such as an election or a term's first commit. The last four seconds " +
    'are fault-free, and by the end every client must get replies and every node must catch up. Some runs instead ' +
    'heal only a majority, which must make progress while the other faults continue. One run in six borrows its ' +
    'settings and faults from raft/lease-reads or raft/bare-majority.',
  rules: {
    expectedCoverage: [
      ...SWARM_FAULT_KINDS.map((kind) => `fault/${kind}`),
      'liveness/phase',
      'raft/configuration-committed',
      'raft/joint-left',
      'raft/removed-leader-steps-down',
      'raft/task-done',
      'raft/task-given-up',
      'raft/session-evicted',
      'raft/session-timed-out',
      'raft/operation-of-closed-session-refused',
      'raft/client-told-of-expiry',
      'raft/window-full',
      'raft/installed-when-durable',
      'network/lost',
      'network/cut',
      'network/duplicated',
      'network/reordered',
      'network/to-down-node',
      'raft/follower-to-candidate',
      'raft/candidate-to-leader',
      'raft/candidate-to-follower',
      'raft/leader-to-follower',
      'raft/log-truncated',
      'raft/fast-backtrack',
      'raft/pipeline-resent',
      'raft/snapshot-installed',
      'raft/snapshot-installed-before-log',
      'raft/snapshot-chunks-complete',
      'raft/snapshot-chunk-out-of-place',
      'raft/snapshot-transfer-restarted',
      'raft/retry-answered-from-session',
      'raft/pre-candidate',
      'raft/pre-candidate-overtaken',
      'raft/vote-request-ignored',
      'raft/stepped-down-without-quorum',
      'raft/lease-read',
      'raft/read-index-read',
      'raft/follower-read',
      'raft/transfer-completed',
      'raft/transfer-aborted',
      'raft/retired-without-disk',
      'raft/torn-tail-dropped',
      'raft/damaged-log-dropped',
      'raft/entries-lost',
      'raft/log-repaired',
    ],
    disable: phaseMayLack(CORE_CONVERGES),
  },
  faults: { ...raftCluster.faults, on: ['n'], draw, budget: raftBudget },
  checks: (settings) => [...raftChecks(settings), phaseOf(settings)],
});
