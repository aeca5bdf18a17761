/** Checks that an idle cluster has finished its work, balanced and scrubbed its replicas, and cleaned up. */
import { isCorrupt, isReplicaCell, rackOf, REPLICA_LOG, type ChunkHandle } from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, SECOND, type Micros, type NodeId } from '@barksim/authoring';
import { findLeadingMaster } from '../masters.ts';
import { serverStateOf, watchedServer, type ObserverContext } from './observer-context.ts';
import { activeServers } from './placement-checks.ts';
import { BALANCED, COMES_TO_REST, CORRUPTION_FOUND } from './property-names.ts';
import { readIntactReplica } from './models/replica-view.ts';
import { faultsExplainDataLoss } from './models/unavailable-chunks.ts';

/** How long a cluster must be quiet to count as idle. This leaves time to retry a failed clone. */
const REST_MICROS = 2 * SECOND;

/** Checks the cluster at the end of the run, provided that all faults, operations and changes have stopped. */
export function checkRest(context: ObserverContext): void {
  const { view, options, state, quietFromMicros, report } = context;
  if (quietFromMicros === null || view.history.invokedCount !== view.history.endedCount) return;
  const restMicros = view.nowMicros - Math.max(quietFromMicros + REST_MICROS, state.workedAtMicros);
  if (restMicros < REST_MICROS) return;
  const leader = findLeadingMaster(view, options);
  if (leader === undefined || faultsExplainDataLoss(view, options)) return;
  const expected = `nothing is left to do ${formatMicros(REST_MICROS)} after the last change`;
  const { busy, surplus, moves, additions } = leader.leading;
  const [handle] = [...busy, ...surplus, ...moves];
  if (handle !== undefined || additions.length > 0) {
    const chunk = handle === undefined ? 'a new chunk' : `chunk ${handle}`;
    const seen = `${view.nameOf(leader.node)} is still working on ${chunk}`;
    report.violation(COMES_TO_REST, expected, seen, [leader.node]);
  }
  for (const server of options.chunkServers) {
    if (!view.isUp(server)) continue;
    checkScrubbed(context, server, restMicros);
    const leftover = findLeftover(context, server);
    if (leftover !== undefined)
      report.violation(COMES_TO_REST, expected, `${view.nameOf(server)} has ${leftover}`, [server]);
  }
  checkBalance(context);
}

function findLeftover(context: ObserverContext, server: NodeId): string | undefined {
  const { replicas, inFlight, clones, unreported, fileChanges } = serverStateOf(context, server);
  const disk = context.view.diskOf(server);
  const used = new Set(Array.from(replicas.values(), ({ file }) => file));
  const unused = disk.fileNames().find((file) => !used.has(file));
  if (unused !== undefined) return `the file ${unused}, which doesn't belong to any replica`;
  if (disk.cellNames().filter(isReplicaCell).length > replicas.size) return 'metadata for a deleted replica';
  const { firstIndex, lastIndex } = disk.log(REPLICA_LOG);
  if (lastIndex - firstIndex > context.options.checkpointRecords)
    return `a log of ${lastIndex - firstIndex + 1} records`;
  if (inFlight.length + fileChanges.length > 0) return 'a mutation in progress';
  if (watchedServer(context, server).owedAcks.size > 0) return 'a new chunk version that it has not acknowledged';
  if (clones.length > 0) return 'a copy in progress';
  return unreported.size > 0 ? 'a replica change that it is still reporting to the master' : undefined;
}

/** Checks that a server scrubbed all its replicas, if it was idle long enough to do so. */
function checkScrubbed(context: ObserverContext, server: NodeId, restMicros: Micros): void {
  const { view, options, report } = context;
  const replicas = Array.from(serverStateOf(context, server).replicas.values());
  const steps = replicas.reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / options.scrubBytes)), 2);
  if (steps * (options.scrubMicros + options.heartbeatMicros) > restMicros) return;
  const { scrubbedAt } = watchedServer(context, server);
  const isSkipped = (handle: ChunkHandle): boolean => (scrubbedAt.get(handle) ?? 0) < view.nowMicros - restMicros;
  const missed = replicas.find(
    (replica) =>
      isSkipped(replica.handle) || (!isCorrupt(replica) && !readIntactReplica(view, server, replica.handle, options)),
  );
  if (missed === undefined) return;
  const seen = isSkipped(missed.handle)
    ? `${view.nameOf(server)} has not verified its replica of chunk ${missed.handle} for ${formatMicros(restMicros)}`
    : `${view.nameOf(server)} has not noticed that its replica of chunk ${missed.handle} is corrupt`;
  report.violation(CORRUPTION_FOUND, 'chunk servers find corrupt replicas that nobody reads', seen, [server]);
}

/** Checks that servers in a rack have similar replica counts. Racks may differ, since chunks must span two. */
function checkBalance(context: ObserverContext): void {
  const { view, options, state, report } = context;
  const active = activeServers(view, options, state.metadata);
  const count = (server: NodeId): number => serverStateOf(context, server).replicas.size;
  for (const full of active) {
    const empty = active.find(
      (other) =>
        rackOf(options, other) === rackOf(options, full) && count(full) - count(other) >= options.rebalanceDifference,
    );
    if (empty === undefined) continue;
    const expected = `the replica counts of servers in a rack differ by less than ${options.rebalanceDifference}`;
    report.violation(
      BALANCED,
      expected,
      `${view.nameOf(full)} has ${count(full)}, and ${view.nameOf(empty)} has ${count(empty)}`,
      [full, empty],
    );
    return;
  }
}
