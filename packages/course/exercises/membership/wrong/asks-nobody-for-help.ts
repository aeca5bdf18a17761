// VIOLATES nobody buries the living
// HOLE 2
node.send(target, { type: 'ping', target, asker: node.id, lives: state.lives });
// END 2
