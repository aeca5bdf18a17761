// VIOLATES nobody votes in a term that it has left
// HOLE 3
const isFree = state.votedFor === null || state.votedFor === candidate;
if (!isFree) return;
state.votedFor = candidate;
diskOf(node).write({ term: state.term, votedFor: candidate });
node.sendWhenDurable(candidate, { type: 'vote', term });
waitForLeader(state, node);
// END 3
