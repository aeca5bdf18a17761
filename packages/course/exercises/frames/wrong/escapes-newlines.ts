// VIOLATES a frame needs at most four characters besides its text
// HOLE 1
frame = `${JSON.stringify(text)}\n`;
// END 1
// HOLE 2
const lines = (state.rest + characters).split('\n');
state.rest = lines.pop()!;
for (const line of lines) state.texts.push(JSON.parse(line) as string);
// END 2
