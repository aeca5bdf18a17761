// VIOLATES raft/elected-by-quorum
// HOLE 3
if (term < state.term || (state.votedFor !== null && state.votedFor !== candidate)) return;
state.votedFor = candidate;
diskOf(node).write({ term, votedFor: candidate });
node.send(candidate, { type: 'vote', term });
waitForLeader(state, node);
// END 3
