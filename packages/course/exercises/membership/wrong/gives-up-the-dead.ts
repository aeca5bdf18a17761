// VIOLATES members know who is alive
// HOLE 1
const living = node.peers.filter((peer) => isAlive(state.lives[peer]!));
return living.length > 0 ? node.random.pick(living) : node.id;
// END 1
