// VIOLATES linearizable
// HOLE 2
Object.assign(file, { version, servers, writer: null });
// END 2
