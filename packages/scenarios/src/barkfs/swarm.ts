import { defineScenario, liveness, type Scenario } from '@barksim/authoring';
import {
  drawsTriggers,
  pickSpecialRun,
  type DrawPurpose,
  type Plan,
  type RandomStreams,
} from '@barksim/authoring/protocols';
import { PHASE_PPM, phaseMayLack } from '../swarm-phase.ts';
import { barkfsChecks, barkfsCluster } from './cluster.ts';
import { barkfsLiveness } from './liveness.ts';
import { CORE_CONVERGES } from './properties/property-names.ts';
import { clusterOptions, type BarkfsSettings } from './settings.ts';
import { barkfsSimplifications } from './simplifications.ts';
import { CALM_PPM, calmPlan, SINGLE_FAULT_PPM, singleFaultPlan } from './swarm/calm-runs.ts';
import { barkfsBudget, drawFaults, SWARM_FAULT_KINDS, withBarkfsSurvivors } from './swarm/draw-faults.ts';
import { OPERATOR_COVERAGE, OPERATOR_PPM, withOperator, withOperatorFaults } from './swarm/draw-operator.ts';
import { SWARM_RUN_MICROS, drawSettings } from './swarm/draw-settings.ts';
import { EXPIRY_PRESSURE_PPM, withExpiryPressure } from './swarm/expiry-pressure.ts';
import { CHAIN_PPM, withFaultChains } from './swarm/fault-chains.ts';
import { LEASE_PRESSURE_PPM, withLeasePressure } from './swarm/lease-pressure.ts';
import { SCATTERED_ROT_COVERAGE, SCATTERED_ROT_PPM, withScatteredRot } from './swarm/scattered-rot.ts';
import { withTriggers } from './swarm/triggers.ts';
import { barkfsZoo } from './zoo/index.ts';

const SPECIAL_RUNS = [
  { ppm: LEASE_PRESSURE_PPM, adapt: withLeasePressure },
  { ppm: EXPIRY_PRESSURE_PPM, adapt: withExpiryPressure },
  { ppm: CHAIN_PPM, adapt: withFaultChains },
];

function drawPlan(streams: RandomStreams, purpose: DrawPurpose): Plan<BarkfsSettings> {
  const drawn = drawSettings(streams.stream('plan'));
  const operator = streams.stream('plan/operator');
  const calm = streams.stream('plan/calm');
  if (calm.chance(CALM_PPM)) return calmPlan(drawn);
  if (calm.chance(SINGLE_FAULT_PPM)) return singleFaultPlan(calm, drawn);
  const settings = operator.chance(OPERATOR_PPM) ? withOperator(operator, drawn) : drawn;
  const nodeCount = settings.masterCount + settings.chunkServerCount + settings.workloads.length;
  const faults = drawFaults(streams, clusterOptions(settings), nodeCount);
  const plan = { settings, faults: withOperatorFaults(operator, settings, faults) };
  const rot = streams.stream('plan/rot');
  if (rot.chance(SCATTERED_ROT_PPM)) return withScatteredRot(rot, plan);
  const random = streams.stream('plan/focus');
  const special = pickSpecialRun(random, SPECIAL_RUNS);
  if (special !== undefined) return special.adapt(random, plan);
  return drawsTriggers(random, purpose) ? withTriggers(random, plan) : plan;
}

export const barkfsSwarm: Scenario = defineScenario({
  ...barkfsCluster,
  name: 'barkfs/swarm',
  description:
    'one to three masters and three to six chunk servers, with random faults, settings and workloads\n' +
    'The seed determines the cluster, network, disks, clocks, workloads and faults. Disks lose data, but every chunk ' +
    'keeps a good replica, except in runs that corrupt all replicas of a chunk. The last fault ends at 8.5 s. After ' +
    'that, every server must be registered within 3 s and every chunk fully replicated within 6 s. Finally, each ' +
    'client creates a file, writes to it and reads it back. In some runs, part of the cluster must recover ' +
    'while the rest stays faulty. In others, an operator replaces masters, drains and verifies chunk servers, purges ' +
    'files and takes backups. Runs may also stress leases or file expiry, hit one chunk server with a chain of ' +
    'faults, or trigger faults on events such as a new lease or version. A few runs have no faults and require every ' +
    'operation to be fast. Others have one long fault, which may only delay an operation for a few seconds.',
  duration: SWARM_RUN_MICROS,
  bugs: barkfsZoo,
  rules: {
    expectedCoverage: [
      ...SWARM_FAULT_KINDS.map((kind) => `fault/${kind}`),
      ...OPERATOR_COVERAGE,
      ...SCATTERED_ROT_COVERAGE,
      'liveness/phase',
      'raft/snapshot-in-pieces',
      'barkfs/lease-granted',
      'barkfs/lease-extended',
      'barkfs/lease-expired',
      'barkfs/primary-changed',
      'barkfs/round-shrunk',
      'barkfs/fenced',
      'barkfs/unsettled-fence',
      'barkfs/reserve-used',
      'barkfs/corrupt-cell-dropped',
      'barkfs/fenced-mutation-refused',
      'barkfs/no-lease',
      'barkfs/mutation-failed',
      'barkfs/mutation-postponed',
      'barkfs/duplicate-request-recognised',
      'barkfs/pad-over',
      'barkfs/secondary-gap-filled',
      'barkfs/server-declared-dead',
      'barkfs/registered-again',
      'barkfs/re-replicated',
      'barkfs/clone-given-up',
      'barkfs/excess-replica',
      'barkfs/stale-replica-dropped',
      'barkfs/checksum-failure-caught',
      'barkfs/corrupt-replica-reported',
      'barkfs/corrupt-replica-dropped',
      'barkfs/orphan-dropped',
      'barkfs/deleted-file-removed',
      'barkfs/other-master-followed',
      'barkfs/lease-taken-over',
      'barkfs/no-replica-reachable',
      'barkfs/disk-full',
      'barkfs/full-server-left-out',
      'barkfs/leases-revoked',
      'barkfs/copied-on-write',
      'barkfs/replica-moved',
      'barkfs/data-pushed',
      'barkfs/pushed-data-dropped',
      'barkfs/read-from-primary',
      'barkfs/unsettled-read-refused',
      'barkfs/unequal-replicas',
    ],
    disable: phaseMayLack(CORE_CONVERGES),
  },
  faults: {
    ...barkfsCluster.faults,
    draw: (streams, _settings, purpose) => withBarkfsSurvivors(streams, drawPlan(streams, purpose)),
    on: ['m', 'cs'],
    budget: (settings) => barkfsBudget(clusterOptions(settings), settings.mayDamageAllReplicas),
    simplifications: barkfsSimplifications,
  },
  checks: (settings) => [
    ...barkfsChecks(settings),
    // Runs with a time limit for operations skip the liveness phase, because it would override that limit.
    liveness({ ...barkfsLiveness(settings), ppm: settings.operationBoundMicros === undefined ? PHASE_PPM : 0 }),
  ],
});
