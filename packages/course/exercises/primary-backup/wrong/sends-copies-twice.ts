// VIOLATES four messages are enough for a request
// HOLE 1
if (view.backup === null) node.send(client, answer);
else node.send([view.backup, view.backup], { type: 'copy', view: view.number, store, client, answer });
// END 1
