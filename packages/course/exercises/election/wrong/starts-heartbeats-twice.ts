// VIOLATES without faults, 230 messages a second are enough
// HOLE 4
node.after(0, 'sendHeartbeat');
if (!state.votes.includes(voter)) state.votes.push(voter);
if (state.votes.length < node.majority) return;
state.role = 'leader';
node.cancelTimer(state.timer);
node.after(0, 'sendHeartbeat');
// END 4
