// VIOLATES raft/election-safety
// HOLE 3
if (term < state.term) return;
node.send(candidate, { type: 'vote', term });
waitForLeader(state, node);
// END 3
