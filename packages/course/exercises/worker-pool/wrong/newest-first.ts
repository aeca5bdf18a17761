// VIOLATES each answer comes within 100 ms
// HOLE 1
while (state.waiting.length > 0 && state.free.length > 0) {
  node.send(state.free.shift()!, { type: 'job', job: state.waiting.pop()! });
}
// END 1
