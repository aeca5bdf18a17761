// VIOLATES linearizable
// HOLE 1
node.send(client, answer);
if (view.backup !== null) node.send(view.backup, { type: 'copy', view: view.number, store, client, answer: null });
// END 1
