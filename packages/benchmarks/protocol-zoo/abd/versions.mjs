export const EMPTY = { counter: 0, writer: '', value: null };

export const isNewer = (a, b) => a.counter > b.counter || (a.counter === b.counter && a.writer > b.writer);
