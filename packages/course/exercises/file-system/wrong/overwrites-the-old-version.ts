// VIOLATES each client gets an answer
// HOLE 3
node.disk.cell<Chunk>(file).write({ text, checksum: checksumOf(`${version} ${text}`) });
// END 3
// HOLE 4
const chunk = node.disk.cell<Chunk>(file).read();
if (chunk === undefined || checksumOf(`${version} ${chunk.text}`) !== chunk.checksum) return;
// END 4
