// VIOLATES twelve messages are enough for a request
// INSTEAD OF node.after('20ms', 'askAgain', { client, id: request.id });
node.after('1ms', 'askAgain', { client, id: request.id });
// END
