// VIOLATES each request has an answer
// HOLE 1
node.send(node.find('server'), { type: 'add-one', request: state.request });
// END 1
