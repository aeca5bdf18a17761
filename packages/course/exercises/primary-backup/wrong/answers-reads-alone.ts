// VIOLATES linearizable
// HOLE 1
if (view.backup === null || type === 'get') node.send(client, answer);
else node.send(view.backup, { type: 'copy', view: view.number, store, client, answer });
// END 1
