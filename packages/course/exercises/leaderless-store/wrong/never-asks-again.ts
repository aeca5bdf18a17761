// VIOLATES a server that stays up answers each request
// INSTEAD OF node.after('20ms', 'askAgain', { client, id: request.id });
// END
