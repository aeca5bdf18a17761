// VIOLATES everybody sees each post once
// HOLE 2
state.waiting.push(post);
for (const each of state.waiting) if (canShow(each, state)) show(state, each);
// END 2
