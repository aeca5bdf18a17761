/** Checks where replicas are placed, and the limits of clones. */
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

/** By this time after the last fault, the master knows which servers run and have space. */
const SETTLED_MICROS = 2 * SECOND;

export function countRacks(options: BarkfsOptions, servers: readonly NodeId[]): number {
  return new Set(servers.map((server) => rackOf(options, server))).size;
}

/** Returns the servers that run and are not draining. */
export function activeServers(view: WorldView, options: BarkfsOptions, { draining }: MasterMetadata): NodeId[] {
  return options.chunkServers.filter((server) => view.isUp(server) && !draining.has(server));
}

/** Checks that the servers of a round are distinct and not too many, and that a new chunk spans two racks. */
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
  // Corrupt replicas take part in fences in addition.
  const good = chunk.version === 0 ? servers : servers.filter((server) => !mayHaveCorruptReplicas(view, server));
  if (new Set(servers).size < servers.length || good.length > chunk.replicationGoal) {
    violation(`chunk ${handle} is on at most ${chunk.replicationGoal} distinct servers`);
  }
  const isSettled =
    quietFromMicros !== null && view.nowMicros > Math.max(quietFromMicros, state.drainedAtMicros) + SETTLED_MICROS;
  if (version > 1 || !isSettled) return;
  const racks = Math.min(2, chunk.replicationGoal, countRacks(options, activeServers(view, options, state.metadata)));
  if (countRacks(options, servers) < racks) violation(`the new chunk ${handle} is in two racks`);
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
    `${view.nameOf(master)} has ${clones.length}, and ${busiest} on one server`,
    [master],
  );
}

/** Called when a clone is complete. Its first piece needs no time, and the target's clock may be fast. */
export function checkCloneBandwidth(context: ObserverContext, target: NodeId, { handle, version }: ChunkVersion): void {
  const { view, options, report, state } = context;
  const orderedAt = state.cloneOrders.get(`${target}:${handle}@${version}`);
  const replica = serverStateOf(context, target).replicas.get(handle);
  if (orderedAt === undefined || replica?.version !== version) return;
  const leastMicros = cloneMicros(options, replica.length - options.copyBytes) * (1 - options.maxDriftPpm / 1_000_000);
  if (view.nowMicros - orderedAt >= leastMicros) return;
  report.violation(
    CLONE_LIMITS,
    `a clone copies at most ${options.cloneBytesPerSecond} bytes per second`,
    `${view.nameOf(target)} copied ${replica.length} bytes of chunk ${handle} in ${formatMicros(view.nowMicros - orderedAt)}`,
    [target],
  );
}
