/** Simpler settings to try when shrinking a failing `barkfs/swarm` run. They never cause false failures. */
import { MILLISECOND, type Micros } from '@barksim/authoring';
import {
  lastFaultEndMicros,
  simplifySettings,
  startFaultsEarlier,
  type Plan,
  type SettingsChange,
  type Simplification,
} from '@barksim/authoring/protocols';
import { withQuietNetwork, type BarkfsSettings } from './settings.ts';
import { SWARM_RUN_MICROS } from './swarm/draw-settings.ts';
import { OPERATION_KINDS, type RandomWorkload } from './workload/workload.ts';

type BarkfsChange = SettingsChange<BarkfsSettings>;

/** The operations that the shrinker may turn off. `create` stays, because there would be no files without it. */
const OPERATIONS = OPERATION_KINDS.filter((kind) => kind !== 'create');

export const barkfsSimplifications: readonly Simplification<BarkfsSettings>[] = [
  ...[1, 0.5, 0.25].map(startFaultsEarlier),
  ...simplifySettings<BarkfsSettings>([
    (settings) => ({ ...settings, workloads: settings.workloads.slice(0, 1) }),
    (settings) => ({ ...settings, workloads: settings.workloads.slice(0, 2) }),
    withOneMaster,
    withThreeServers,
    withQuietNetwork,
    ({ network, ...settings }) => ({ ...settings, network: { defaults: { ...network.defaults, lossPpm: 0 } } }),
    (settings) => ({ ...settings, clocks: [] }),
    (settings) => ({ ...settings, disk: { syncMinMicros: MILLISECOND, syncMaxMicros: MILLISECOND } }),
    withOptions({ scrubMicros: 5_000 * MILLISECOND }),
    withOptions({ racks: [], policies: [], rebalanceDifference: 1_000 }),
    withOptions({ pushBytes: 1_024 }),
    withOptions({ consistency: 'paper' }),
    (settings) => ({ ...settings, raft: { ...settings.raft, snapshotAfterEntries: 10_000 } }),
    ...OPERATIONS.map((operation) => eachWorkload(({ weights }) => ({ weights: { ...weights, [operation]: 0 } }))),
    eachWorkload(() => ({ pauseMinMicros: 300 * MILLISECOND, pauseMaxMicros: 300 * MILLISECOND })),
    eachWorkload(() => ({ writeSpanChunks: 1 })),
    eachWorkload(() => ({ concurrency: 1 })),
    eachWorkload(() => ({ lastOperations: [] })),
    withEarlierQuiet,
  ]),
];

function withOptions(changes: BarkfsSettings['options']): BarkfsChange {
  return (settings) => ({ ...settings, options: { ...settings.options, ...changes } });
}

function eachWorkload(change: (workload: RandomWorkload) => Partial<RandomWorkload>): BarkfsChange {
  return (settings) => ({
    ...settings,
    workloads: settings.workloads.map((workload) =>
      workload.kind === 'random' ? { ...workload, ...change(workload) } : workload,
    ),
  });
}

function withOneMaster({ clocks, ...settings }: BarkfsSettings, { faults }: Plan): BarkfsSettings | undefined {
  const hasOperator = settings.workloads.some(({ kind }) => kind === 'operator');
  const mustFailOver = settings.operationBoundMicros !== undefined && faults.length > 0;
  const isUnordered = faults.some((fault) => 'survives' in fault && fault.survives === 'unordered');
  if (hasOperator || mustFailOver || isUnordered) return undefined;
  return {
    ...settings,
    raft: { ...settings.raft, spareCount: 0 },
    masterCount: 1,
    clocks: clocks.slice(settings.masterCount - 1),
  };
}

/** Shrinks the cluster to three chunk servers, unless a permanent crash could then leave too few. */
function withThreeServers(settings: BarkfsSettings, { faults }: Plan): BarkfsSettings | undefined {
  const { masterCount, chunkServerCount, clocks } = settings;
  if (chunkServerCount <= 3 || faults.some(({ kind, ...window }) => kind === 'crash' && !('until' in window)))
    return undefined;
  return {
    ...settings,
    chunkServerCount: 3,
    clocks: clocks.filter((_, node) => node < masterCount + 3 || node >= masterCount + chunkServerCount),
  };
}

/**
 * Shortens the run by starting its fault-free period (`quietFromMicros`) as soon as the last fault ends. Does nothing
 * if the run failed before that period. In that case, an earlier start would only hinder the shrinker, which can't drop
 * or delay messages during the period.
 */
function withEarlierQuiet(
  settings: BarkfsSettings,
  { faults }: Plan,
  failedAtMicros: Micros,
): BarkfsSettings | undefined {
  const { quietFromMicros } = settings;
  if (quietFromMicros === null || quietFromMicros > failedAtMicros) return undefined;
  const earlier = Math.min(quietFromMicros, lastFaultEndMicros(faults, SWARM_RUN_MICROS));
  const stopWorkload = eachWorkload(({ stopAtMicros }) => ({ stopAtMicros: stopAtMicros + earlier - quietFromMicros }));
  return stopWorkload({ ...settings, quietFromMicros: earlier }, { settings, faults }, failedAtMicros);
}
