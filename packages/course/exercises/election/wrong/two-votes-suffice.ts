// VIOLATES raft/elected-by-quorum
// HOLE 4
if (!state.votes.includes(voter)) state.votes.push(voter);
if (state.votes.length < 2) return;
state.role = 'leader';
node.cancelTimer(state.timer);
node.after(0, 'sendHeartbeat');
// END 4
