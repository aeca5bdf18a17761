// VIOLATES texts arrive as they were sent
// HOLE 1
frame = text.length + text;
// END 1
// HOLE 2
state.rest += characters;
for (;;) {
  const digits = /^\d+/.exec(state.rest)?.[0] ?? '';
  const end = digits.length + Number(digits);
  if (digits === '' || state.rest.length < end) return;
  state.texts.push(state.rest.slice(digits.length, end));
  state.rest = state.rest.slice(end);
}
// END 2
