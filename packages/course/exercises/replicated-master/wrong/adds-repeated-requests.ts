// VIOLATES each request is in the log once
// HOLE 1
addToLog(state, { request, client, atMicros: node.clock.wall() }, node);
// END 1
