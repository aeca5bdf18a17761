// VIOLATES linearizable
// HOLE 1
values[key] = request.value;
// END 1
