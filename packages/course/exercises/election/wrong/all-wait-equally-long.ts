// VIOLATES there is a leader again
// HOLE 1
state.timer = node.after('100ms', 'noLeader');
// END 1
