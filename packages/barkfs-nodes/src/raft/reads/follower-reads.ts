/**
 * Reads served by followers (dissertation 6.4). A follower gets the read index from the leader, and replies once it has
 * applied the entries up to it.
 */
import type { NodeId } from '@barksim/authoring';
import type { RaftCore } from '../core.ts';
import type { ReadIndexReply, ReadRequest } from '../messages.ts';
import type { RaftState } from '../state.ts';
import type { RaftHost } from '../storage.ts';

/**
 * Requests a read index from the leader. A new read replaces the client's previous one. A retry is ignored if the index
 * is already known.
 */
export function requestReadIndex(
  core: RaftCore,
  state: RaftState,
  request: ReadRequest,
  client: NodeId,
  host: RaftHost,
): void {
  const { session, sequence, command } = request;
  const read = { client, session, sequence, command, index: -1 };
  let at = 0;
  while (at < state.awaitedReads.length && state.awaitedReads[at]!.client !== client) at += 1;
  const known = state.awaitedReads[at];
  if (known !== undefined && core.rules.isLateCopy(read, known)) return;
  if (known !== undefined && known.index >= 0 && known.session === session && known.sequence === sequence) return;
  state.awaitedReads[at] = read;
  host.send(state.leader, { type: 'read-index-request', client, session, sequence });
}

export function onReadIndexReply(core: RaftCore, state: RaftState, reply: ReadIndexReply, host: RaftHost): void {
  for (let i = 0; i < state.awaitedReads.length; i += 1) {
    const read = state.awaitedReads[i]!;
    if (read.client !== reply.client || read.session !== reply.session || read.sequence !== reply.sequence) continue;
    read.index = reply.index;
    serveAwaitedReads(core, state, host);
    return;
  }
}

/** Replies to the reads whose read index has been applied. Called after applying entries or receiving an index. */
export function serveAwaitedReads(core: RaftCore, state: RaftState, host: RaftHost): void {
  const { awaitedReads } = state;
  let kept = 0;
  for (let i = 0; i < awaitedReads.length; i += 1) {
    const read = awaitedReads[i]!;
    if (!core.rules.isReadable(state, read)) {
      awaitedReads[kept] = read;
      kept += 1;
      continue;
    }
    host.probe.sometimes('raft/follower-read');
    const { client, session, sequence } = read;
    host.send(client, {
      type: 'client-reply',
      session,
      sequence,
      result: core.machine.read(state.machine, read.command),
    });
  }
  awaitedReads.length = kept;
}
