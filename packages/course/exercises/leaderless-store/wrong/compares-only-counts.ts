// VIOLATES linearizable
// INSTEAD OF return (one[0] - other[0] || one[1] - other[1] || one[2] - other[2]) > 0;
return one[0] > other[0];
// END
