/** Chooses the servers for replicas (docs/reference/barkfs.md, Placement). */
import type { NodeId, RandomStream } from '@barksim/authoring';
import type { MasterRules, ServerLoad } from './master-rules.ts';
import type { MasterNode } from './master-state.ts';

/** Only valid for a registered server. */
export function loadOf({ leading, machine }: MasterNode, server: NodeId): ServerLoad {
  const { rack, chunks } = leading.servers.get(server)!;
  return { server, rack, isDraining: machine.draining.has(server), replicas: chunks.size };
}

/** Returns the live servers that have space for more replicas. Clones in progress count, and new chunks count twice. */
export function serverLoads({ leading, machine: { draining } }: MasterNode): ServerLoad[] {
  const { busy, coordination, servers } = leading;
  const clones = new Map<NodeId, number>();
  for (const handle of busy) {
    const target = coordination.get(handle)?.clone?.target;
    if (target !== undefined) clones.set(target, (clones.get(target) ?? 0) + 1);
  }
  const loads: ServerLoad[] = [];
  servers.forEach(({ rack, chunks, diskIsFull, recentCreations }, server) => {
    const replicas = chunks.size + recentCreations + (clones.get(server) ?? 0);
    if (!diskIsFull) loads.push({ server, rack, isDraining: draining.size > 0 && draining.has(server), replicas });
  });
  return loads;
}

/** Returns the server with the fewest replicas, at random if several are equal. */
export function emptiestServer(candidates: readonly ServerLoad[], random: RandomStream): ServerLoad {
  let fewest = Infinity;
  for (const { replicas } of candidates) fewest = Math.min(fewest, replicas);
  return random.pick(candidates.filter(({ replicas }) => replicas === fewest));
}

/** Chooses the servers for a new chunk, or the replicas to keep of a chunk that has too many. */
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
