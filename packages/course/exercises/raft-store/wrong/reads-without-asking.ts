// VIOLATES linearizable
// HOLE 2
return type === 'put';
// END 2
