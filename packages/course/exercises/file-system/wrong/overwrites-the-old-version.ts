// VIOLATES each client gets an answer
// HOLE 3
writeChunk(node, file, { text, checksum: checksumOf(`${version} ${text}`) });
// END 3
// HOLE 4
const chunk = readChunk(node, file);
if (chunk === undefined || checksumOf(`${version} ${chunk.text}`) !== chunk.checksum) return;
// END 4
