// VIOLATES three refusals are enough to find where two logs differ
// HOLE 2
return Math.min(before - 1, log.length);
// END 2
