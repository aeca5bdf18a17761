/** Client requests (§8; dissertation 6.2 and 6.3). */
import type { NodeId } from '@barksim/authoring';
import type { RaftCore } from './core.ts';
import { lastLogIndex } from './log.ts';
import type { ClientRequest } from './messages.ts';
import { appendOwn, broadcastEntries } from './replication.ts';
import { replyToClient, refusesRequest, sessionOf, timestampForEntry } from './sessions.ts';
import type { RaftState } from './state.ts';
import type { RaftHost } from './storage.ts';

/**
 * Appends an operation to the log, or replies with the cached result if it has already been executed.
 *
 * Drops the request if too many entries are uncommitted or a leadership transfer is in progress. The client will retry.
 */
export function onClientRequest(
  core: RaftCore,
  state: RaftState,
  request: ClientRequest,
  client: NodeId,
  host: RaftHost,
): void {
  const { session, sequence } = request;
  if (state.role !== 'leader') {
    host.send(client, { type: 'not-leader', session, sequence, leader: state.leader });
    return;
  }
  const known = sessionOf(state, client);
  const isBounded = state.options.sessionLimit > 0;
  const isRefused = isBounded
    ? refusesRequest(core, state, known, client, session, sequence, host)
    : core.rules.isExpired(known, session);
  if (isRefused) return;
  if (core.rules.isDuplicate(known, session, sequence)) {
    host.probe.sometimes('raft/retry-answered-from-session');
    replyToClient(known, client, session, sequence, host);
    return;
  }
  if (!core.rules.acceptsProposals(state)) return;
  if (lastLogIndex(state) - state.commitIndex >= state.options.maxUncommittedEntries) return;
  const stampMicros = timestampForEntry(state, host);
  appendOwn(
    core,
    state,
    { term: state.currentTerm, client, session, sequence, command: request.command, stampMicros },
    host,
  );
  broadcastEntries(core, state, host);
}
