// VIOLATES linearizable
// INSTEAD OF Object.assign(task, { round: 'store', replied: [] });
if (request.type === 'get') {
  delete state.tasks[client];
  node.send(client, { type: 'answer', id, result: copy.value });
  return;
}
Object.assign(task, { round: 'store', replied: [] });
// END
