/** Handles reads that bypass the log (dissertation 6.4), and the leadership checks that they require. */
import type { NodeId } from '@barksim/authoring';
import { requestReadIndex } from './follower-reads.ts';
import type { RaftCore } from '../core.ts';
import type { ReadRequest, ReadRound } from '../messages.ts';
import { NOBODY } from '../messages.ts';
import { admitRead } from './read-rounds.ts';
import { followLeader, restartElectionTimer } from '../roles.ts';
import type { RaftState } from '../state.ts';
import type { RaftHost } from '../storage.ts';

export function onReadRequest(
  core: RaftCore,
  state: RaftState,
  request: ReadRequest,
  client: NodeId,
  host: RaftHost,
): void {
  const { session, sequence, command } = request;
  if (state.role === 'leader') {
    admitRead(core, state, { asker: client, client, session, sequence, command }, host);
  } else if (state.options.followerReads && state.leader !== NOBODY) {
    requestReadIndex(core, state, request, client, host);
  } else {
    host.send(client, { type: 'not-leader', session, sequence, leader: state.leader });
  }
}

/** Replies to a leader that is checking whether it still leads. Like a heartbeat, this resets the election timer. */
export function onReadRound(
  core: RaftCore,
  state: RaftState,
  message: ReadRound,
  leader: NodeId,
  host: RaftHost,
): void {
  if (!core.rules.isStaleTerm(state, message.term)) {
    followLeader(core, state, message.term, leader, host);
    restartElectionTimer(state, host);
  }
  host.sendWhenDurable(leader, {
    type: 'read-round-reply',
    term: state.currentTerm,
    round: core.rules.roundToConfirm(state, message),
  });
}
