/** The cluster that the BarkFS scenarios share: masters `m1…`, chunk servers `cs1…`, clients `c1…`, and the checks. */
import { group, observer, type Check, type NodeId } from '@barksim/authoring';
import type { Groups } from '@barksim/authoring/protocols';
import { raftKit } from '@barksim/authoring/raft';
import type { ClusterOptions } from '../cluster-options.ts';
import { raftViews } from '../raft/views.ts';
import { barkfsDeadlines } from './deadlines.ts';
import { chunkServerNarrator } from './narrators/chunk-server-narrator.ts';
import { masterNarrator } from './narrators/master-narrator.ts';
import { fileClientNarrator } from './narrators/words.ts';
import { makeBarkfsPrograms, type BarkfsPrograms } from './programs.ts';
import { barkfsObserver } from './properties/barkfs-observer.ts';
import { operatorObserver } from './properties/operator-observer.ts';
import { BARKFS_HARMS } from './properties/harms.ts';
import { barkfsRoles, chunkServerEpoch } from './roles.ts';
import { clusterOptions, masterOptions, networkOptions, type BarkfsSettings } from './settings.ts';

const CORRECT_PROGRAMS = makeBarkfsPrograms();

const masterKit: Check = raftKit({ group: 'm', ...raftViews });

/** Shared `defineScenario` options. Each scenario adds a name, a duration, and its own settings and faults. */
export const barkfsCluster: ClusterOptions<BarkfsSettings> = {
  nodes: barkfsNodes,
  network: networkOptions,
  disk: (settings) => settings.disk,
  faults: { until: (settings) => settings.quietFromMicros, roles: barkfsRoles },
  checks: barkfsChecks,
};

export function barkfsChecks(settings: BarkfsSettings): Check[] {
  return [...barkfsObservers(settings), ...barkfsDeadlines(settings)];
}

/** Returns the safety checks, without the time limits for recovery that `barkfsDeadlines` adds. */
export function barkfsObservers(settings: BarkfsSettings): Check[] {
  return [
    masterKit,
    observer(
      (view, report, { faults, liveness, interventions = [] }) =>
        barkfsObserver(view, report, clusterOptions(settings), {
          faults,
          quietFromMicros: liveness === undefined ? settings.quietFromMicros : null,
          expectsSuccess: settings.lastOperationsBoundMicros !== undefined,
          // Dropped and delayed messages are further faults, which BarkFS may not be able to mask.
          operationBoundMicros: interventions.length === 0 ? settings.operationBoundMicros : undefined,
        }),
      BARKFS_HARMS,
    ),
    observer((view, report) => operatorObserver(view, report, clusterOptions(settings))),
  ];
}

export function barkfsNodes(settings: BarkfsSettings, programs: BarkfsPrograms = CORRECT_PROGRAMS): Groups {
  const { masterCount, chunkServerCount, workloads, clocks } = settings;
  const barkfs = clusterOptions(settings);
  const clock = (_position: number, node: NodeId) => clocks[node] ?? {};
  return {
    m: group(programs.master, {
      count: masterCount,
      options: masterOptions(settings, barkfs),
      clock,
      narrator: masterNarrator,
    }),
    cs: group(programs.chunkServer, {
      count: chunkServerCount,
      options: barkfs,
      clock,
      epoch: chunkServerEpoch,
      narrator: chunkServerNarrator,
    }),
    c: group(programs.fileClient, {
      count: workloads.length,
      options: (position: number) => ({ barkfs, workload: workloads[position] }),
      clock,
      narrator: fileClientNarrator,
    }),
  };
}
