// VIOLATES linearizable
// INSTEAD OF if (request.id <= (state.lastIds[client] ?? 0)) return;
if (state.tasks[client]?.request.id === request.id) return;
// END
