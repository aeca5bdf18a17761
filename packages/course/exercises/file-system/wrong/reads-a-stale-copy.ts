// VIOLATES linearizable
// HOLE 3
writeChunk(node, file, { text, checksum: checksumOf(text) });
// END 3
// HOLE 4
const chunk = readChunk(node, file);
if (chunk === undefined || checksumOf(chunk.text) !== chunk.checksum) return;
// END 4
