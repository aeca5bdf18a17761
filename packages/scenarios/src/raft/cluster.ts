/** The cluster shared by the Raft scenarios, with servers `n1…`, clients `c1…`, operators `o1…` and all checks. */
import { group, liveness, observer, type Check } from '@barksim/authoring';
import type { CreateObserver, Groups } from '@barksim/authoring/protocols';
import { raftKit } from '@barksim/authoring/raft';
import { makeKeyValueClient, makeRaftProgram, raftOperator, type RaftOptions } from '@barksim/barkfs-nodes/raft';
import type { ClusterOptions } from '../cluster-options.ts';
import { checkCounts } from '../count-limit.ts';
import { endOfTransfers, raftDeadlines, stableFromMicros } from './deadlines.ts';
import { raftLiveness } from './liveness.ts';
import { ExtensionObserver } from './properties/extension-observer.ts';
import { observeHarm, RAFT_HARMS } from './properties/harm-observer.ts';
import { RUN_MICROS, type RaftSettings } from './settings.ts';
import { raftSimplifications } from './simplifications.ts';
import { describeCommand, raftStory } from './story.ts';
import { raftViews } from './views.ts';
import { raftZoo } from './zoo/index.ts';

/** The version that a node runs after a rolling upgrade. */
export const NEXT_VERSION = 'next';

const server = makeRaftProgram();
const client = makeKeyValueClient();

export const serverKit: Check = raftKit({ group: 'n', ...raftViews, ...raftStory });

/** Base options for `defineScenario`. Each scenario adds a name and its own settings and faults. */
export const raftCluster: ClusterOptions<RaftSettings> = {
  nodes: raftNodes,
  network: (settings) => settings.network,
  disk: (settings) => settings.disk,
  duration: RUN_MICROS,
  faults: { until: (settings) => settings.quietFromMicros, simplifications: raftSimplifications },
  checks: raftChecks,
  bugs: raftZoo,
};

export function raftChecks(settings: RaftSettings): Check[] {
  return [serverKit, observer(observeExtensions(), RAFT_HARMS), ...raftDeadlines(settings)];
}

/** Returns the standard Raft checks, plus an opt-in check that a majority makes progress while the rest stay faulty. */
export function raftChecksWithLiveness(settings: RaftSettings): Check[] {
  return [...raftChecks(settings), liveness(raftLiveness(settings))];
}

export function raftNodes({ raft, clientCount, operators, clocks, capacity, ...settings }: RaftSettings): Groups {
  const serverCount = raft.clusterSize;
  checkCounts({ clusterSize: serverCount, clientCount, keyCount: settings.client.keyCount });
  const clock = (_position: number, node: number) => clocks[node] ?? {};
  return {
    n: group(server, {
      count: serverCount,
      options: raft,
      clock,
      versions: { [NEXT_VERSION]: { withOptions: nextOptions(raft) } },
      ...(capacity && { capacity }),
    }),
    c: group(client, {
      count: clientCount,
      options: (slot) => ({ ...settings.client, ...endOfTransfers(settings), serverCount, slot }),
      clock,
      narrator: { operation: describeCommand },
    }),
    o: group(raftOperator, {
      count: operators.length,
      options: (position) => ({ ...operators[position]!, serverCount }),
    }),
  };
}

/**
 * Returns a factory for the checks that `raftKit` doesn't include. `testerCount` is the number of extra clients that
 * run their own program. Their node ids come after the regular clients.
 */
export function observeExtensions(testerCount = 0): CreateObserver<RaftSettings> {
  return (view, report, { settings, liveness, onlyHarm }) => {
    // Skip the progress checks if some faults never end (a liveness phase), or if `onlyHarm` is set.
    const hasQuietTime = liveness === undefined && onlyHarm !== true;
    const options = {
      clusterSize: settings.raft.clusterSize,
      spareCount: settings.raft.spareCount,
      clientCount: settings.clientCount + testerCount,
      changesMembers: settings.operators.length > 0,
      sessions: settings.raft,
      quietFromMicros: hasQuietTime ? (settings.quietFromMicros ?? Infinity) : Infinity,
      stableFromMicros: hasQuietTime ? stableFromMicros(settings) : Infinity,
      catchUpMicros: settings.progressBoundMicros,
    };
    return onlyHarm === true ? observeHarm(view, report, options) : new ExtensionObserver(view, report, options);
  };
}

/** Returns the options for an upgraded node. It halves two settings that may safely differ between nodes. */
function nextOptions(raft: RaftOptions): RaftOptions {
  return {
    ...raft,
    heartbeatMicros: Math.ceil(raft.heartbeatMicros / 2),
    maxEntriesPerMessage: Math.ceil(raft.maxEntriesPerMessage / 2),
  };
}
