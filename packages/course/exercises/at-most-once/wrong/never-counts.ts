// VIOLATES each answered request was executed
// HOLE 2
state.lastRequest[from] = request;
// END 2
