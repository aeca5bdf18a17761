// VIOLATES the server remembers one number for each client
// HOLE 2
const key = from * 1_000_000 + request;
if (!(key in state.lastRequest)) state.counter += 1;
state.lastRequest[key] = 1;
// END 2
