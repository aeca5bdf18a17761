// VIOLATES everybody sees each post once
// HOLE 2
if (canShow(post, state)) show(state, post);
else state.waiting.push(post);
// END 2
