// VIOLATES linearizable
// HOLE 3
node.disk.cell<Chunk>(file).write({ text, checksum: checksumOf(text) });
// END 3
// HOLE 4
const chunk = node.disk.cell<Chunk>(file).read();
if (chunk === undefined || checksumOf(chunk.text) !== chunk.checksum) return;
// END 4
