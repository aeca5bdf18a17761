/** Verifies all of a server's replicas at full speed, at an operator's request. */
import type { NodeId } from '@barksim/authoring';
import { isCorrupt } from '../corrupt-blocks.ts';
import type { ChunkRequest } from '../messages.ts';
import type { ChunkServerTimer, ServerContext, Verification } from './chunk-server-state.ts';
import { verifyBlocks } from './scrubber.ts';

const DUE: ChunkServerTimer = { type: 'verification-due' };

/** Starts a verification or reports its progress. After a server restart, a progress request starts it over. */
export function onVerify(
  context: ServerContext,
  { request, isStart }: Extract<ChunkRequest, { type: 'verify' }>,
  client: NodeId,
): void {
  const { state, host } = context;
  if (isStart || state.verification === null) start(context);
  const { position, waiting, corruptReplicas } = state.verification!;
  // A corrupt replica doesn't count as done until the master knows about it.
  const unreported = Array.from(state.unreported.keys()).filter((handle) => isCorrupt(state.replicas.get(handle)!));
  const replicasLeft = waiting.length + (position.handle === 0 ? 0 : 1) + unreported.length;
  host.send(client, { type: 'verify-result', request, replicasLeft, corruptReplicas });
}

function start(context: ServerContext): void {
  const hasTimer = (context.state.verification?.position.handle ?? 0) !== 0;
  const waiting = Array.from(context.state.replicas.keys());
  context.state.verification = { position: nextReplica(waiting), waiting, corruptReplicas: 0 };
  if (!hasTimer) scheduleNextBlocks(context);
}

function nextReplica(waiting: Verification['waiting']): Verification['position'] {
  return { handle: waiting.pop() ?? 0, offset: 0, hasFailed: false };
}

function scheduleNextBlocks({ state, host }: ServerContext): void {
  const { verification, replicas, options } = state;
  const { handle, offset, hasFailed } = verification!.position;
  if (handle === 0) return;
  const replica = replicas.get(handle);
  if (replica === undefined) host.after(0, DUE);
  // Give a transient read error time to clear.
  else if (hasFailed) host.after(options.scrubMicros, DUE);
  else host.disk.file(replica.file).prefetch(offset, options.scrubBytes, DUE);
}

export function continueVerification(context: ServerContext): void {
  const verification = context.state.verification!;
  const replica = context.state.replicas.get(verification.position.handle);
  if (replica !== undefined) verification.position = verifyBlocks(context, replica, verification.position);
  if (replica === undefined || verification.position.offset >= replica.length) {
    verification.position = nextReplica(verification.waiting);
    if (replica !== undefined && isCorrupt(replica)) {
      verification.corruptReplicas += 1;
      context.host.probe.sometimes('barkfs/verification-found-corruption');
    }
  }
  scheduleNextBlocks(context);
}
