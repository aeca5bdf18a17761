/** Checks replica placement and clone limits. */
import {
  cloneMicros,
  rackOf,
  type BarkfsOptions,
  type ChunkVersion,
  type MasterMetadata,
  type MasterState,
  type ProposedVersion,
} from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, SECOND, type NodeId } from '@barksim/authoring';
import type { WorldView } from '@barksim/authoring/protocols';
import { mayHaveCorruptReplicas } from './models/excuses.ts';
import { chunkOf, serverStateOf, type ObserverContext } from './observer-context.ts';
import { CLONE_LIMITS, PLACEMENT } from './property-names.ts';

/** How long the master needs after the last fault to learn which servers are up and have free space. */
const SETTLED_MICROS = 2 * SECOND;

export function countRacks(options: BarkfsOptions, servers: readonly NodeId[]): number {
  return new Set(servers.map((server) => rackOf(options, server))).size;
}

/** Returns the servers that are up and not draining. */
export function activeServers(view: WorldView, options: BarkfsOptions, { draining }: MasterMetadata): NodeId[] {
  return options.chunkServers.filter((server) => view.isUp(server) && !draining.has(server));
}

/**
 * Checks that a new version uses distinct servers, respects the replication goal, and puts a new chunk in two racks.
 */
export function checkRoundServers(context: ObserverContext, { handle, version, servers }: ProposedVersion): void {
  const { view, options, report, quietFromMicros, state } = context;
  const chunk = chunkOf(context, handle);
  if (chunk === undefined) return;
  const violation = (expected: string): void =>
    report.violation(
      PLACEMENT,
      expected,
      `it is placed on ${servers.map((server) => view.nameOf(server)).join(', ')}`,
      servers,
    );
  // Corrupt replicas also take part in fences, but don't count toward the goal.
  const good = chunk.version === 0 ? servers : servers.filter((server) => !mayHaveCorruptReplicas(view, server));
  if (new Set(servers).size < servers.length || good.length > chunk.replicationGoal) {
    violation(`chunk ${handle} is on at most ${chunk.replicationGoal} distinct servers`);
  }
  const isSettled =
    quietFromMicros !== null && view.nowMicros > Math.max(quietFromMicros, state.drainedAtMicros) + SETTLED_MICROS;
  if (version > 1 || !isSettled) return;
  const racks = Math.min(2, chunk.replicationGoal, countRacks(options, activeServers(view, options, state.metadata)));
  if (countRacks(options, servers) < racks) violation(`new chunk ${handle} spans two racks`);
}

export function checkCloneOrder(
  { view, options, report, state }: ObserverContext,
  master: NodeId,
  target: NodeId,
  { handle, version }: ChunkVersion,
): void {
  const key = `${target}:${handle}@${version}`;
  state.workedAtMicros = view.nowMicros;
  if (!state.cloneOrders.has(key)) state.cloneOrders.set(key, view.nowMicros);
  const { leading }: MasterState = view.stateOf(master);
  const clones = Array.from(leading?.coordination.values() ?? []).flatMap(({ clone }) => clone ?? []);
  const servers = clones.flatMap((clone) => [...new Set([...clone.sources, clone.target])]);
  const busiest = Math.max(...servers.map((server) => servers.filter((other) => other === server).length));
  if (clones.length <= options.maxClones && busiest <= options.maxClonesPerServer) return;
  report.violation(
    CLONE_LIMITS,
    `at most ${options.maxClones} clones are in progress, and at most ${options.maxClonesPerServer} per server`,
    `${view.nameOf(master)} has ${clones.length} in progress, including ${busiest} on one server`,
    [master],
  );
}

/**
 * Checks that a finished clone stayed within the bandwidth limit. The first `copyBytes` are exempt, because they are
 * sent without a delay. The check also allows for the server's clock running fast.
 */
export function checkCloneBandwidth(context: ObserverContext, target: NodeId, { handle, version }: ChunkVersion): void {
  const { view, options, report, state } = context;
  const orderedAt = state.cloneOrders.get(`${target}:${handle}@${version}`);
  const replica = serverStateOf(context, target).replicas.get(handle);
  if (orderedAt === undefined || replica?.version !== version) return;
  const leastMicros = cloneMicros(options, replica.length - options.copyBytes) * (1 - options.maxDriftPpm / 1_000_000);
  const elapsedMicros = view.nowMicros - orderedAt;
  if (elapsedMicros >= leastMicros) return;
  report.violation(
    CLONE_LIMITS,
    `a clone copies at most ${options.cloneBytesPerSecond} bytes per second`,
    `${view.nameOf(target)} copied ${replica.length} bytes of chunk ${handle} in ${formatMicros(elapsedMicros)}`,
    [target],
  );
}
