// VIOLATES no request is executed twice
// HOLE 2
if (request !== state.lastRequest[from]) state.counter += 1;
state.lastRequest[from] = request;
// END 2
