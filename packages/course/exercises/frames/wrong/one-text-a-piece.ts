// VIOLATES each text has arrived
// HOLE 2
state.rest += characters;
const end = 4 + Number(state.rest.slice(0, 4));
if (state.rest.length < end) return;
state.texts.push(state.rest.slice(4, end));
state.rest = state.rest.slice(end);
// END 2
