// VIOLATES news takes at most eight steps
// HOLE 1
return node.peers.filter((peer) => Math.abs(peer - node.id) === 1);
// END 1
