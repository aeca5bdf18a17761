// VIOLATES no answer before its question
// HOLE 3
return true;
// END 3
