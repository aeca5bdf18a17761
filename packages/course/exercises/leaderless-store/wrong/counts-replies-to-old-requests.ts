// VIOLATES linearizable
// INSTEAD OF if (task?.request.id !== id) return undefined;
if (task === undefined) return undefined;
// END
