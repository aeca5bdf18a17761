// VIOLATES linearizable
// HOLE 2
if (version > file.version) Object.assign(file, { version, servers, writer: null });
// END 2
