// VIOLATES texts arrive as they were sent
// HOLE 2
state.rest += characters;
while (state.rest.length >= 4) {
  const length = Number(state.rest.slice(0, 4));
  state.rest = state.rest.slice(4);
  if (state.rest.length < length) return;
  state.texts.push(state.rest.slice(0, length));
  state.rest = state.rest.slice(length);
}
// END 2
