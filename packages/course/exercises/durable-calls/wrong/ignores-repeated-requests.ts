// VIOLATES each request has an answer
// HOLE 2
if (request <= (state.answers[client]?.request ?? 0)) return;
// END 2
