// VIOLATES linearizable
// HOLE 4
const chunk = node.disk.cell<Chunk>(`${file}, version ${version}`).read();
if (chunk === undefined) return;
// END 4
