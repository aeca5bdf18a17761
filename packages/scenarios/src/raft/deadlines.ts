/** Checks progress at the end of a Raft run, after all faults have ended. */
import type { KeyValueClientOptions, KeyValueClientState, RaftState } from '@barksim/barkfs-nodes/raft';
import { at, formatMicros, type Check, type Micros, type NodeId } from '@barksim/authoring';
import type { DelayShape, NetworkOptions, WorldView } from '@barksim/authoring/protocols';
import { hasLostQuorum } from './properties/observed/disk-state.ts';
import { LEADER_ELECTED, PROGRESS } from './properties/property-names.ts';
import type { RaftSettings } from './settings.ts';

/**
 * Returns checks that every running client starts receiving replies again. They are skipped if, after membership
 * changes, the servers with intact disks no longer form a quorum.
 */
export function raftDeadlines(settings: RaftSettings): Check[] {
  const { quietFromMicros, progressBoundMicros: boundMicros, operators, clientCount } = settings;
  if (quietFromMicros === null) return [];
  const { clusterSize } = settings.raft;
  const clients = Array.from({ length: clientCount }, (_, slot) => clusterSize + slot);
  const describeSilentClient = (view: WorldView): string | undefined => {
    if (operators.length > 0 && hasLostQuorum(view, clusterSize)) return undefined;
    const running = clients.filter((client) => view.isUp(client));
    return findSilentClient(view, running, boundMicros);
  };
  const atMicros = quietFromMicros + boundMicros;
  const when = `within ${formatMicros(boundMicros)} of the last fault`;
  return [
    at(atMicros, { name: LEADER_ELECTED, expected: `a leader is elected ${when}` }, (_nodes, { view }) => {
      const silence = describeSilentClient(view);
      const hasLeader = runningServers(view, clusterSize).some(({ role }) => role === 'leader');
      return silence === undefined || hasLeader || `there is no leader, and ${silence}`;
    }),
    at(
      atMicros,
      { name: PROGRESS, expected: `every client receives a reply ${when}` },
      (_nodes, { view }) => describeSilentClient(view) ?? true,
    ),
  ];
}

export function runningServers(view: WorldView, clusterSize: number): RaftState[] {
  const servers = Array.from({ length: clusterSize }, (_, node) => node);
  return servers.filter((node) => view.isUp(node)).map((node) => view.stateOf(node));
}

/** Describes the first client whose last reply is older than `boundMicros`. */
export function findSilentClient(view: WorldView, clients: readonly NodeId[], boundMicros: Micros): string | undefined {
  for (const client of clients) {
    const state: KeyValueClientState = view.stateOf(client);
    const silentMicros = view.monotonicClockOf(client) - state.answeredAtMicros;
    if (silentMicros > boundMicros)
      return `${view.nameOf(client)} has received no reply for ${formatMicros(silentMicros)} by its own clock`;
  }
  return undefined;
}

/**
 * Returns the client option that ends leadership transfers. Each new leader starts a snapshot over, so a follower only
 * catches up if one leader stays long enough. Transfers outlast the faults a little, because some of their checks only
 * run once faults have stopped.
 */
export function endOfTransfers(
  settings: Pick<RaftSettings, 'quietFromMicros' | 'progressBoundMicros'>,
): Pick<KeyValueClientOptions, 'transfersUntilMicros'> {
  const { quietFromMicros, progressBoundMicros } = settings;
  return quietFromMicros === null ? {} : { transfersUntilMicros: quietFromMicros + progressBoundMicros / 4 };
}

/**
 * Returns the time after which the leader must not change: the end of the last fault plus half `progressBoundMicros`.
 * Returns Infinity if a heartbeat could miss the election timeout, or if clients or operators can force a new leader.
 */
export function stableFromMicros(settings: RaftSettings): Micros {
  const { quietFromMicros, progressBoundMicros, raft, client, network, disk } = settings;
  const canRequestNewLeader = client.transferPpm > 0 || settings.operators.length > 0;
  if (quietFromMicros === null || canRequestNewLeader || isLossy(network)) return Infinity;
  const silenceMicros =
    raft.heartbeatMicros + longestDelay(network) + network.defaults.reorderWindowMicros + disk.syncMaxMicros;
  // Allow 10% for clock drift.
  if (silenceMicros * 1.1 >= raft.electionTimeoutMinMicros) return Infinity;
  return quietFromMicros + progressBoundMicros / 2;
}

/** Whether links may drop or queue messages even when no fault is active. */
function isLossy({ defaults, links }: NetworkOptions): boolean {
  const { lossPpm, burstLoss, corruptPpm, bytesPerSecond } = defaults;
  return (
    links !== undefined || lossPpm > 0 || burstLoss !== undefined || Boolean(corruptPpm) || bytesPerSecond !== undefined
  );
}

function longestDelay({ defaults }: NetworkOptions): Micros {
  const delay: DelayShape = defaults.delay;
  if (delay.kind === 'constant') return delay.micros;
  return delay.kind === 'bimodal' ? delay.slowMaxMicros : delay.maxMicros;
}
