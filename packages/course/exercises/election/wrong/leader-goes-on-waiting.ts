// VIOLATES without faults, 230 messages a second are enough
// HOLE 4
if (!state.votes.includes(voter)) state.votes.push(voter);
if (state.votes.length < node.majority) return;
state.role = 'leader';
node.after(0, 'sendHeartbeat');
// END 4
