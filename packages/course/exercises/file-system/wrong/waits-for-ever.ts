// VIOLATES each client gets an answer
// HOLE 1
if (file.writer !== null && file.writer !== client) return;
// END 1
