/**
 * Defines Raft's liveness phase. The core (all clients and a bare majority of the servers) is healed permanently, while
 * faults elsewhere stay active. At the deadline, the requirements depend on where the leader is:
 *
 * - If it is in the core, every core server must have committed new entries and every client must be receiving replies.
 * - If it is outside the core, it only needs to be in contact with another server. Its links may be too slow to commit
 *   anything, yet good enough to keep it in power (dissertation 6.2).
 * - If there is no leader, or only an isolated one, new entries must have been committed. In addition, either a client
 *   was recently served or more entries are pending.
 */
import { formatMicros, SECOND, type NodeId, type RandomStream } from '@barksim/authoring';
import type { LivenessCore, LivenessOptions, WorldView } from '@barksim/authoring/protocols';
import { lastLogIndex, type KeyValueClientState, type RaftState } from '@barksim/barkfs-nodes/raft';
import { findSilentClient, runningServers } from './deadlines.ts';
import { hasDamagedEntry, hasLostDisk, isInRepair } from './properties/observed/disk-state.ts';
import { CORE_CONVERGES } from './properties/property-names.ts';
import type { RaftSettings } from './settings.ts';

/** The deadline allows for several split votes, which are likely when election timeouts are close together. */
const BOUND_MICROS = 8 * SECOND;

interface PhaseStart {
  readonly atMicros: number;
  readonly commitIndex: number;
}

/** Returns the options for checking that a healed majority makes progress on its own. This is off by default. */
export function raftLiveness({ raft: { clusterSize }, clientCount }: RaftSettings): LivenessOptions<RaftSettings> {
  return {
    within: BOUND_MICROS,
    ppm: 0,
    startsDuringFault: false,
    adaptSettings,
    property: CORE_CONVERGES,
    expected:
      `once a majority is free of faults, it commits new entries within ${formatMicros(BOUND_MICROS)}; ` +
      'if one of its servers is the leader, every client receives a reply',
    chooseCore: (view, random) => chooseCore(view, random, clusterSize, clientCount),
    begin: (view): PhaseStart => ({ atMicros: view.nowMicros, commitIndex: highestCommit(view, clusterSize) }),
    check: (view, core, start: PhaseStart) => {
      const servers = core.members.filter((node) => node < clusterSize);
      // Clients are never idle, so a client that has had no reply for half the phase is stuck.
      if (servers.some((node) => isLeader(view, node)))
        return (
          findLaggingServer(view, servers, start) ?? findSilentClient(view, core.clients, BOUND_MICROS / 2) ?? true
        );
      return findStall(view, core, clusterSize, start) ?? true;
    },
  };
}

function adaptSettings(settings: RaftSettings): RaftSettings {
  return {
    ...settings,
    // Without PreVote and CheckQuorum, a faulty server could disrupt the healed servers (the core) forever
    // (dissertation 6.2, 9.6). Spare servers and operator tasks are removed so that the core remains a majority of the
    // configuration.
    raft: { ...settings.raft, preVote: true, checkQuorum: true, spareCount: 0 },
    operators: settings.operators.map((operator) => ({ ...operator, tasks: [] })),
    // A leader with slow links may take longer than a client would wait.
    client: { ...settings.client, giveUpAfterTries: 0 },
  };
}

/** Picks the nodes to heal: all clients, plus a random bare majority made up of servers whose logs are intact. */
function chooseCore(view: WorldView, random: RandomStream, clusterSize: number, clientCount: number): LivenessCore {
  const members = Array.from({ length: clusterSize }, (_, node) => node).filter((node) => hasIntactLog(view, node));
  while (members.length > (clusterSize >> 1) + 1) members.splice(random.int(0, members.length - 1), 1);
  const clients = Array.from({ length: clientCount }, (_, slot) => clusterSize + slot);
  return { members: [...members, ...clients], clients };
}

/** Whether the server can vote, now and after its next restart. */
function hasIntactLog(view: WorldView, node: NodeId): boolean {
  return !hasLostDisk(view, node) && !isInRepair(view, node) && !hasDamagedEntry(view, node);
}

function highestCommit(view: WorldView, clusterSize: number): number {
  return Math.max(0, ...runningServers(view, clusterSize).map(({ commitIndex }) => commitIndex));
}

function isLeader(view: WorldView, node: NodeId): boolean {
  return (view.stateOf(node) as RaftState).role === 'leader';
}

function findLaggingServer(view: WorldView, servers: readonly NodeId[], start: PhaseStart): string | undefined {
  for (const node of servers) {
    const { commitIndex }: RaftState = view.stateOf(node);
    if (commitIndex > start.commitIndex) continue;
    const seen = `${view.nameOf(node)} has commit index ${commitIndex}`;
    return `${seen}; the highest was ${start.commitIndex} when it was healed; ${describeTerms(view, servers)}`;
  }
  return undefined;
}

/** Checks progress when no healed server is the leader. Returns a description of the stall, if there is one. */
function findStall(view: WorldView, core: LivenessCore, clusterSize: number, start: PhaseStart): string | undefined {
  const running = runningServers(view, clusterSize);
  if (running.some(isConnectedLeader)) return undefined;
  const elapsedMicros = view.nowMicros - start.atMicros;
  const hasRecentReply = (client: NodeId): boolean =>
    view.monotonicClockOf(client) - (view.stateOf(client) as KeyValueClientState).answeredAtMicros < elapsedMicros / 2;
  const committed = highestCommit(view, clusterSize);
  const isServing = core.clients.some(hasRecentReply) || running.some((state) => lastLogIndex(state) > committed);
  if (committed > start.commitIndex && isServing) return undefined;
  const servers = core.members.filter((node) => node < clusterSize);
  return `the fault-free majority has no leader, and no new operation completed; ${describeTerms(view, servers)}`;
}

/** Whether a leader is in contact with another server. A fully isolated one must step down (dissertation 6.2). */
function isConnectedLeader({ role, contacts, self }: RaftState): boolean {
  return role === 'leader' && contacts.some((isHeard, peer) => isHeard && peer !== self);
}

function describeTerms(view: WorldView, servers: readonly NodeId[]): string {
  return servers
    .map((node) => {
      const { role, currentTerm }: RaftState = view.stateOf(node);
      return `${view.nameOf(node)} is ${role} in term ${currentTerm}`;
    })
    .join(', ');
}
