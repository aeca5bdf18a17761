// VIOLATES no request is executed twice
// HOLE 1
state.request += 1;
node.send(node.find('server'), { type: 'add-one', request: state.request });
state.timer = node.after('30ms', 'noAnswer');
// END 1
