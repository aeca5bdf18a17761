// VIOLATES there is a leader again
// HOLE 1
state.timer = node.after(node.random.int(2, 5) * MILLISECOND, 'noLeader');
// END 1
