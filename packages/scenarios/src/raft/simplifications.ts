/** Simpler settings to try when shrinking a failing Raft run. None may cause a correct Raft to fail a check. */
import { MILLISECOND, SECOND } from '@barksim/authoring';
import {
  lastFaultEndMicros,
  QUIET_LINK,
  simplifySettings,
  type LinkOptions,
  type Plan,
  type SettingsChange,
  type Simplification,
} from '@barksim/authoring/protocols';
import type { OperatorOptions, RaftOptions } from '@barksim/barkfs-nodes/raft';
import { RUN_MICROS, type RaftSettings } from './settings.ts';

type RaftChange = SettingsChange<RaftSettings>;

/**
 * The lower limit for `quietFromMicros`. The progress check runs `progressBoundMicros` after that time, and looks for a
 * client that has waited longer than `progressBoundMicros`. At 0, it could never find one.
 */
const SHORTEST_BUSY_MICROS = 100 * MILLISECOND;
/** A reduced `progressBoundMicros` that still allows for several of the longest election timeouts. */
const SHORT_BOUND_MICROS = 2 * SECOND;

export const raftSimplifications: readonly Simplification<RaftSettings>[] = simplifySettings<RaftSettings>([
  (settings) => ({ ...settings, operators: [] }),
  ...[0, 0.25, 0.5, 0.75].map(withEarlierQuiet),
  // A liveness phase requires new entries to be committed, so it needs clients.
  (settings, plan, failedAt) => (plan.liveness === undefined ? atMostClients(0)(settings, plan, failedAt) : undefined),
  atMostClients(1),
  atMostClients(2),
  atMostServers(2),
  atMostServers(3),
  atMostServers(4),
  atMostServers(5),
  link(QUIET_LINK),
  link({ delay: { kind: 'constant', micros: MILLISECOND } }),
  link({ lossPpm: 0, duplicatePpm: 0 }),
  link({ reorderPpm: 0 }),
  withShorterBound,
  (settings) => ({ ...settings, clocks: [] }),
  (settings) => ({ ...settings, disk: { syncMinMicros: 100, syncMaxMicros: 100 } }),
  withoutCapacity,
  (settings) => client({ opensSessions: false })(raft({ sessionLimit: 0, sessionTimeoutMicros: 0 })(settings)),
  // Use the swarm's longest timeouts so that idle nodes produce fewer events.
  raft({
    electionTimeoutMinMicros: 250 * MILLISECOND,
    electionTimeoutMaxMicros: 450 * MILLISECOND,
    heartbeatMicros: 83 * MILLISECOND,
  }),
  raft({ snapshotAfterEntries: 1_000 }),
  raft({ snapshotChunkBytes: 0 }),
  raft({ maxEntriesPerMessage: 32, maxInflightEntries: 128, maxInflightMessages: 4, maxUncommittedEntries: 1_000 }),
  // Some bugs take fewer entries to reproduce if the entries arrive one at a time.
  raft({ maxEntriesPerMessage: 1, maxInflightEntries: 1 }),
  raft({ readMode: 'read-index', followerReads: false }),
  // A liveness phase needs PreVote and CheckQuorum. Membership changes and leases need CheckQuorum.
  (settings, { liveness }) => (liveness === undefined ? raft({ preVote: false })(settings) : undefined),
  (settings, { liveness }) => {
    const needsCheckQuorum =
      liveness !== undefined || settings.operators.length > 0 || settings.raft.readMode === 'lease';
    return needsCheckQuorum ? undefined : raft({ checkQuorum: false })(settings);
  },
  client({ transferPpm: 0 }),
  client({ keyCount: 1 }),
  client({ putPpm: 1_000_000, casPpm: 0 }),
  // A liveness phase also needs the clients to write.
  (settings, { liveness }) =>
    liveness !== undefined && settings.client.putPpm === 0 ? undefined : client({ casPpm: 0 })(settings),
  client({ directReadPpm: 0, anyServerPpm: 0 }),
  client({ anyServerPpm: 0 }),
  client({ thinkMinMicros: SECOND, thinkMaxMicros: SECOND }),
  client({ thinkMinMicros: 100 * MILLISECOND, thinkMaxMicros: 100 * MILLISECOND }),
  client({ retryMinMicros: 300 * MILLISECOND, retryMaxMicros: 300 * MILLISECOND }),
  withoutOperator(1),
  withoutOperator(0),
  ...[4, 3, 2, 1, 0].flatMap((task) => [withoutTask(1, task), withoutTask(0, task)]),
]);

function raft(options: Partial<RaftOptions>) {
  return (settings: RaftSettings): RaftSettings => ({ ...settings, raft: { ...settings.raft, ...options } });
}

function client(options: Partial<RaftSettings['client']>) {
  return (settings: RaftSettings): RaftSettings => ({ ...settings, client: { ...settings.client, ...options } });
}

function link(options: Partial<LinkOptions>): RaftChange {
  return ({ network, ...settings }) => ({
    ...settings,
    network: { ...network, defaults: { ...network.defaults, ...options } },
  });
}

function atMostClients(count: number): RaftChange {
  return (settings) => ({ ...settings, clientCount: Math.min(settings.clientCount, count) });
}

/**
 * Shrinks the cluster to `count` servers, removing spares first. Doesn't apply if a membership change refers to a
 * removed server, or if permanently crashed servers would no longer be a minority.
 */
function atMostServers(count: number): RaftChange {
  return (settings, { faults }) => {
    const { clusterSize, spareCount } = settings.raft;
    const removed = clusterSize - count;
    const isNamed = tasksOf(settings).some(({ aims }) => aims.some(({ node }) => node !== 'leader' && node >= count));
    const lostCount = faults.filter((fault) => fault.kind === 'crash' && (fault.until ?? Infinity) > RUN_MICROS).length;
    if (removed <= 0 || isNamed || 2 * lostCount >= count) return undefined;
    const clocks = settings.clocks.filter((_, node) => node < count || node >= clusterSize);
    return raft({ clusterSize: count, spareCount: Math.max(0, spareCount - removed) })({ ...settings, clocks });
  };
}

/** Shortens the recovery deadline on a reliable network, where a correct cluster recovers much faster. */
function withShorterBound(settings: RaftSettings): RaftSettings | undefined {
  const { delay, lossPpm, duplicatePpm, reorderPpm } = settings.network.defaults;
  const isCalm = delay.kind === 'constant' && lossPpm + duplicatePpm + reorderPpm === 0;
  return isCalm ? { ...settings, progressBoundMicros: SHORT_BOUND_MICROS } : undefined;
}

/** Removes the capacity limit, unless one of the faults depends on it. */
function withoutCapacity(
  { capacity: _capacity, ...settings }: RaftSettings,
  { faults }: Plan,
): RaftSettings | undefined {
  return faults.some((fault) => fault.kind === 'slow-node' && fault.percent !== undefined) ? undefined : settings;
}

function withoutOperator(removed: number): RaftChange {
  return (settings) => ({ ...settings, operators: settings.operators.filter((_, position) => position !== removed) });
}

function withoutTask(operator: number, removed: number): RaftChange {
  return (settings) => ({
    ...settings,
    operators: settings.operators.map((each, position) =>
      position === operator ? { ...each, tasks: each.tasks.filter((_, task) => task !== removed) } : each,
    ),
  });
}

/**
 * Starts the fault-free period (`quietFromMicros`) earlier, by shortening the gap after the last fault or membership
 * change. A `share` of 0.5 halves that gap, and 0 removes it.
 *
 * Does nothing if the run failed before the fault-free period. The shrinker can't drop or delay messages in that
 * period, so starting it earlier would only leave the shrinker fewer options.
 */
function withEarlierQuiet(share: number): RaftChange {
  return (settings, { faults }, failedAtMicros) => {
    const { quietFromMicros: before } = settings;
    if (before === null || before > failedAtMicros) return undefined;
    const tasksEnd = Math.max(0, ...tasksOf(settings).map(({ atMicros }) => atMicros + SECOND));
    const earliest = Math.max(SHORTEST_BUSY_MICROS, lastFaultEndMicros(faults, RUN_MICROS), tasksEnd);
    return earliest < before
      ? { ...settings, quietFromMicros: Math.floor(earliest + share * (before - earliest)) }
      : undefined;
  };
}

function tasksOf({ operators }: RaftSettings): OperatorOptions['tasks'] {
  return operators.flatMap(({ tasks }) => tasks);
}
