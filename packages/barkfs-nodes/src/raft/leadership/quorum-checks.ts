/**
 * CheckQuorum: a leader that loses contact with a quorum steps down, so that its clients look for a new leader
 * (dissertation 6.2).
 */
import type { RaftCore } from '../core.ts';
import { becomeFollower } from '../roles.ts';
import { NOBODY } from '../messages.ts';
import type { RaftState } from '../state.ts';
import type { RaftHost } from '../storage.ts';

/** Starts a new CheckQuorum period: forgets which peers have replied, and sets the next deadline. */
export function beginQuorumChecks(state: RaftState, host: RaftHost): void {
  for (let node = 0; node < state.options.clusterSize; node += 1) state.contacts[node] = node === state.self;
  state.quorumCheckAtMicros = host.clock.monotonic() + state.options.electionTimeoutMaxMicros;
}

/** Checks once per election timeout that a quorum is still responding. Returns true if the leader stepped down. */
export function stepsDownWithoutQuorum(core: RaftCore, state: RaftState, host: RaftHost): boolean {
  if (host.clock.monotonic() < state.quorumCheckAtMicros) return false;
  if (core.rules.hasQuorumContact(state)) {
    beginQuorumChecks(state, host);
    return false;
  }
  host.probe.sometimes('raft/stepped-down-without-quorum');
  becomeFollower(state, host);
  state.leader = NOBODY;
  return true;
}
