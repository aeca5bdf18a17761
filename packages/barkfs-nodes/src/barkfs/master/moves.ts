/**
 * Finds replicas to move off draining servers, into a second rack, or from full servers to empty ones
 * (docs/internals/barkfs.md, Moves). To move a replica, the master clones the chunk and then drops the worst-placed
 * replica.
 */
import type { NodeId } from '@barksim/authoring';
import type { ChunkHandle } from '../metadata/operations.ts';
import { usableReplicas } from './damaged-chunks.ts';
import { coordinationOf, currentServers } from './master-context.ts';
import { isOneRack, type ServerLoad } from './master-rules.ts';
import type { Master } from './master-state.ts';
import { loadOf, serverLoads } from './placement.ts';

/** Picks chunks to move. Rebalancing moves one replica at a time, so a new server fills up gradually (GFS §4.3). */
export function planMoves(master: Master): void {
  const { leading, machine, options, host } = master;
  const now = host.clock.monotonic();
  if (now < leading.nextMovesAt) return;
  leading.nextMovesAt = now + options.barkfs.rebalanceMicros;
  const active = serverLoads(master).filter(({ isDraining }) => !isDraining);
  if (active.length === 0) return;
  for (const server of machine.draining) {
    for (const handle of leading.servers.get(server)?.chunks ?? []) {
      if ((machine.chunks.get(handle)?.version ?? 0) > 0) leading.moves.add(handle);
    }
  }
  if (!isOneRack(active)) for (const handle of leading.inOneRack) leading.moves.add(handle);
  const unbalanced = findUnbalancedChunk(master, active);
  if (unbalanced !== undefined) leading.moves.add(unbalanced);
}

/** Returns a chunk that is worth moving to an emptier server, searching the fullest servers first. */
function findUnbalancedChunk(master: Master, active: readonly ServerLoad[]): ChunkHandle | undefined {
  const { leading, options, rules } = master;
  const fullestFirst = Array.from(leading.servers.keys(), (server) => loadOf(master, server));
  for (const from of fullestFirst.sort((left, right) => right.replicas - left.replicas)) {
    const emptier = active.filter((to) => rules.isWorthMoving(from, to, options.barkfs));
    if (emptier.length === 0) break;
    for (const handle of leading.servers.get(from.server)!.chunks) {
      if (moveTargets(master, handle, emptier).length > 0) return handle;
    }
  }
  return undefined;
}

/** Returns the candidates that would be a better place for one of the chunk's replicas. */
export function moveTargets(
  master: Master,
  handle: ChunkHandle,
  candidates: readonly ServerLoad[],
): readonly ServerLoad[] {
  const chunk = master.machine.chunks.get(handle);
  if (chunk === undefined) return [];
  const current = currentServers(master.rules, coordinationOf(master, handle), chunk);
  if (current.length !== chunk.replicationGoal) return [];
  const holders = current.map((server) => loadOf(master, server));
  const others = candidates.filter(({ server, isDraining }) => !isDraining && !current.includes(server));
  if (holders.some(({ isDraining }) => isDraining)) return master.rules.suitableServers(others, holders);
  const wasOneRack = isOneRack(holders);
  const isBetter = (from: ServerLoad, to: ServerLoad): boolean => {
    const changesRacks = isOneRack(holders.map((holder) => (holder === from ? to : holder))) !== wasOneRack;
    return changesRacks ? wasOneRack : master.rules.isWorthMoving(from, to, master.options.barkfs);
  };
  return others.filter((to) => holders.some((from) => isBetter(from, to)));
}

/**
 * Returns the number of replicas on a server that are current or about to be, or that a repair may need. Returns null
 * if the server is not registered.
 */
export function countReplicasLeft(master: Master, server: NodeId): number | null {
  const live = master.leading.servers.get(server);
  if (live === undefined) return null;
  let count = 0;
  for (const handle of new Set([...live.chunks, ...master.leading.busy])) {
    const chunk = master.machine.chunks.get(handle);
    if (chunk === undefined) continue;
    const coordination = coordinationOf(master, handle);
    const isExpected = coordination.clone?.target === server || coordination.round?.servers.includes(server);
    const sources = coordination.missing > 0 ? usableReplicas(coordination.replicas, chunk) : [];
    const isNeeded = sources.some((replica) => replica.server === server);
    if (isExpected || isNeeded || currentServers(master.rules, coordination, chunk).includes(server)) count += 1;
  }
  return count;
}
