// VIOLATES texts arrive as they were sent
// HOLE 1
frame = `${text}\n`;
// END 1
// HOLE 2
const lines = (state.rest + characters).split('\n');
state.rest = lines.pop()!;
state.texts.push(...lines);
// END 2
