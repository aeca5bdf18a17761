// VIOLATES linearizable
// INSTEAD OF node.sendWhenDurable(from, { type: 'stored', client, id });
node.send(from, { type: 'stored', client, id });
// END
