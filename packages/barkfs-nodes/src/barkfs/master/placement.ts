/** Decides which servers should hold a chunk's replicas (docs/internals/barkfs.md, Placement). */
import type { NodeId, RandomStream } from '@barksim/authoring';
import { spaceClass, type MasterRules, type ServerLoad } from './master-rules.ts';
import type { MasterNode } from './master-state.ts';

/** Returns a server's load. The server must be registered. */
export function loadOf({ leading, machine }: MasterNode, server: NodeId): ServerLoad {
  const { rack, chunks, freeBytes } = leading.servers.get(server)!;
  return { server, rack, isDraining: machine.draining.has(server), replicas: chunks.size, freeBytes };
}

/**
 * Returns the load of each live server that isn't full, including incoming clones. New chunks count twice, since they
 * will soon be written to.
 */
export function serverLoads({ leading, machine: { draining } }: MasterNode): ServerLoad[] {
  const { busy, coordination, servers } = leading;
  const clones = new Map<NodeId, number>();
  for (const handle of busy) {
    const target = coordination.get(handle)?.clone?.target;
    if (target !== undefined) clones.set(target, (clones.get(target) ?? 0) + 1);
  }
  const loads: ServerLoad[] = [];
  servers.forEach(({ rack, chunks, freeBytes, diskIsFull, recentCreations }, server) => {
    const replicas = chunks.size + recentCreations + (clones.get(server) ?? 0);
    const isDraining = draining.size > 0 && draining.has(server);
    if (!diskIsFull) loads.push({ server, rack, isDraining, replicas, freeBytes });
  });
  return loads;
}

/** Returns the server with the most free space. Ties are broken by fewest replicas, and then at random. */
export function emptiestServer(candidates: readonly ServerLoad[], random: RandomStream): ServerLoad {
  let most = 0;
  for (const { freeBytes } of candidates) most = Math.max(most, spaceClass(freeBytes));
  const roomiest = candidates.filter(({ freeBytes }) => spaceClass(freeBytes) === most);
  let fewest = Infinity;
  for (const { replicas } of roomiest) fewest = Math.min(fewest, replicas);
  return random.pick(roomiest.filter(({ replicas }) => replicas === fewest));
}

/** Chooses the servers for a new chunk, or which replicas to keep when a chunk has too many. */
export function chooseServers(
  rules: MasterRules,
  candidates: readonly ServerLoad[],
  count: number,
  random: RandomStream,
): NodeId[] {
  const chosen: ServerLoad[] = [];
  while (chosen.length < Math.min(count, candidates.length)) {
    const others = candidates.filter((other) => !chosen.includes(other));
    chosen.push(emptiestServer(rules.suitableServers(others, chosen), random));
  }
  return chosen.map(({ server }) => server);
}
