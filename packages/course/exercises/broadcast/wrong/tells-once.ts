// VIOLATES everybody knows everything
// HOLE 3
for (const neighbor of neighborsOf(node)) {
  const news = state.outbox[neighbor]!;
  if (news.length > 0) node.send(neighbor, { type: 'news', news });
  state.outbox[neighbor] = [];
}
// END 3
