// VIOLATES nobody repeats news after a thanks
// HOLE 4
state.outbox[from]!.filter((each) => !news.includes(each));
// END 4
