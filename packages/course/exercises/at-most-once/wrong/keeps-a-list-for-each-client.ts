// VIOLATES the server remembers one number for each client
// HOLE 2
const lists = state.lastRequest as unknown as Record<NodeId, number[]>;
const executed = lists[from] ?? [];
if (!executed.includes(request)) {
  state.counter += 1;
  lists[from] = [...executed, request];
}
// END 2
