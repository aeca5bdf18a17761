// VIOLATES nobody talks to a neighbor twice in 40 ms
// HOLE 2
for (const other of others) state.outbox[other]!.push(...unknown);
node.send(others, { type: 'news', news: unknown });
// END 2
