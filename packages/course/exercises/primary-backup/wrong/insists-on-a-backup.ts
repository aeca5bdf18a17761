// VIOLATES clients are served when all faults are over
// HOLE 1
if (view.backup !== null) node.send(view.backup, { type: 'copy', view: view.number, store, client, answer });
// END 1
