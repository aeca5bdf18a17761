// VIOLATES texts arrive as they were sent
// HOLE 1
frame = `${text}¶`;
// END 1
// HOLE 2
const parts = (state.rest + characters).split('¶');
state.rest = parts.pop()!;
state.texts.push(...parts);
// END 2
