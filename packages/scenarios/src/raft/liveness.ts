/**
 * The liveness phase of a Raft run. All clients and a bare majority of the servers, the core, are healed permanently.
 * Other faults stay. After the bound:
 *
 * - If a server of the core is leader, every server of the core has committed new entries, and every client receives
 *   replies.
 * - If a server outside of the core is leader, it hears from at least one other server. Nothing else is required: its
 *   links may be too slow to commit anything, but good enough to keep it leader (dissertation 6.2).
 * - If there is no such leader, new entries were committed, and a client was served or more entries are in progress.
 */
import { lastLogIndex, type KeyValueClientState, type RaftState } from '@barksim/barkfs-nodes/raft';
import { formatMicros, SECOND, type NodeId, type RandomStream } from '@barksim/authoring';
import type { LivenessCore, LivenessOptions, WorldView } from '@barksim/authoring/protocols';
import { findSilentClient } from './deadlines.ts';
import { hasDamagedEntry, hasLostDisk, isInRepair } from './properties/observed/disk-state.ts';
import { CORE_CONVERGES } from './properties/property-names.ts';
import type { RaftSettings } from './settings.ts';

/** Allows for several split votes, which are likely when election timeouts are similar. */
const BOUND_MICROS = 8 * SECOND;

interface PhaseStart {
  readonly atMicros: number;
  readonly commitIndex: number;
}

/** Runs have the phase only on request. */
export function raftLiveness({ raft: { clusterSize }, clientCount }: RaftSettings): LivenessOptions<RaftSettings> {
  return {
    within: BOUND_MICROS,
    ppm: 0,
    startsDuringFault: false,
    adaptSettings,
    property: CORE_CONVERGES,
    expected:
      `a healed majority commits new entries within ${formatMicros(BOUND_MICROS)}; ` +
      'if one of its servers leads, every client receives a reply',
    chooseCore: (view, random) => chooseCore(view, random, clusterSize, clientCount),
    begin: (view): PhaseStart => ({ atMicros: view.nowMicros, commitIndex: highestCommit(view, clusterSize) }),
    check: (view, core, start: PhaseStart) => {
      const servers = core.members.filter((node) => node < clusterSize);
      // Clients are never idle: one without a reply for half of the bound is stuck.
      if (servers.some((node) => isLeader(view, node)))
        return (
          findLaggingServer(view, servers, start) ?? findSilentClient(view, core.clients, BOUND_MICROS / 2) ?? true
        );
      return findStandstill(view, core, clusterSize, start) ?? true;
    },
  };
}

function adaptSettings(settings: RaftSettings): RaftSettings {
  return {
    ...settings,
    // PreVote and CheckQuorum: otherwise a server outside of the core could disrupt it forever (dissertation 6.2, 9.6).
    // No spare servers and no tasks: the core must be a majority of the configuration.
    raft: { ...settings.raft, preVote: true, checkQuorum: true, spareCount: 0 },
    operators: settings.operators.map((operator) => ({ ...operator, tasks: [] })),
    // A leader with slow links may take longer than a client would wait.
    client: { ...settings.client, giveUpAfterTries: 0 },
  };
}

/** Chooses all clients, and a random bare majority of the servers with an intact log. */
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
  let highest = 0;
  for (let node = 0; node < clusterSize; node += 1) {
    const { commitIndex }: RaftState = view.stateOf(node);
    if (view.isUp(node) && commitIndex > highest) highest = commitIndex;
  }
  return highest;
}

function isLeader(view: WorldView, node: NodeId): boolean {
  return (view.stateOf(node) as RaftState).role === 'leader';
}

function findLaggingServer(view: WorldView, servers: readonly NodeId[], start: PhaseStart): string | undefined {
  for (const node of servers) {
    const { commitIndex }: RaftState = view.stateOf(node);
    if (commitIndex > start.commitIndex) continue;
    const seen = `${view.nameOf(node)} has commit index ${commitIndex}`;
    return `${seen}; the highest was ${start.commitIndex} when the phase began; ${describeTerms(view, servers)}`;
  }
  return undefined;
}

/** Called if no server of the core is leader. */
function findStandstill(
  view: WorldView,
  core: LivenessCore,
  clusterSize: number,
  start: PhaseStart,
): string | undefined {
  if (hasConnectedLeaderOutside(view, core, clusterSize)) return undefined;
  const elapsedMicros = view.nowMicros - start.atMicros;
  const hasRecentReply = (client: NodeId): boolean =>
    view.monotonicClockOf(client) - (view.stateOf(client) as KeyValueClientState).answeredAtMicros < elapsedMicros / 2;
  const committed = highestCommit(view, clusterSize);
  const isServing = core.clients.some(hasRecentReply) || hasEntriesAfter(view, clusterSize, committed);
  if (committed > start.commitIndex && isServing) return undefined;
  const servers = core.members.filter((node) => node < clusterSize);
  return `no server of the core leads, and no new operation is committed and served; ${describeTerms(view, servers)}`;
}

/**
 * Whether a server outside of the core is leader and hears from another server. An isolated leader must step down
 * (6.2).
 */
function hasConnectedLeaderOutside(view: WorldView, core: LivenessCore, clusterSize: number): boolean {
  for (let node = 0; node < clusterSize; node += 1) {
    if (core.members.includes(node) || !view.isUp(node) || !isLeader(view, node)) continue;
    if ((view.stateOf(node) as RaftState).contacts.some((isHeard, peer) => isHeard && peer !== node)) return true;
  }
  return false;
}

function hasEntriesAfter(view: WorldView, clusterSize: number, index: number): boolean {
  for (let node = 0; node < clusterSize; node += 1) {
    if (view.isUp(node) && lastLogIndex(view.stateOf(node) as RaftState) > index) return true;
  }
  return false;
}

function describeTerms(view: WorldView, servers: readonly NodeId[]): string {
  return servers
    .map((node) => {
      const { role, currentTerm }: RaftState = view.stateOf(node);
      return `${view.nameOf(node)} is ${role} in term ${currentTerm}`;
    })
    .join(', ');
}
