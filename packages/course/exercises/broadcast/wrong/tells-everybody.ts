// VIOLATES nobody hears the same news from two people
// HOLE 1
return node.peers;
// END 1
