// VIOLATES a server that stays up answers each request
// INSTEAD OF if (task.replied.length < node.majority) return;
if (task.replied.length < node.group('server').length) return;
// END
