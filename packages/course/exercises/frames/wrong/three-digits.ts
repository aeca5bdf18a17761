// VIOLATES texts arrive as they were sent
// HOLE 1
frame = String(text.length).padStart(3, '0') + text;
// END 1
// HOLE 2
state.rest += characters;
while (state.rest.length >= 3 + Number(state.rest.slice(0, 3))) {
  const end = 3 + Number(state.rest.slice(0, 3));
  state.texts.push(state.rest.slice(3, end));
  state.rest = state.rest.slice(end);
}
// END 2
