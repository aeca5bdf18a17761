// VIOLATES linearizable
// INSTEAD OF if (isNewer(reply.copy, task.copy)) task.copy = reply.copy;
task.copy = reply.copy;
// END
