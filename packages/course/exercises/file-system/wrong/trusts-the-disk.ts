// VIOLATES linearizable
// HOLE 4
const chunk = readChunk(node, `${file}, version ${version}`);
if (chunk === undefined) return;
// END 4
