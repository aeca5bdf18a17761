// VIOLATES a member asks one other at a time
// HOLE 1
for (const target of node.peers) node.send(target, { type: 'ping', target, asker: node.id, lives: state.lives });
return node.random.pick(node.peers);
// END 1
