// VIOLATES raft/elected-by-quorum
// HOLE 4
state.votes.push(voter);
if (state.votes.length < node.majority) return;
state.role = 'leader';
node.cancelTimer(state.timer);
node.after(0, 'sendHeartbeat');
// END 4
