// VIOLATES three refusals are enough to find where two logs differ
// HOLE 2
return Math.min(Math.floor(before / 2), log.length);
// END 2
