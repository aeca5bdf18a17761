// VIOLATES linearizable
// HOLE 3
node.send(monitor, { type: 'alive', view: number, isReady: state.copiedInView > 0 });
// END 3
