/** Preloaded into `barksim` to make it treat standard input and output as a terminal. */
Object.assign(process.stdin, { isTTY: true, setRawMode() {} });
Object.assign(process.stdout, { isTTY: true, columns: 100, rows: 28 });
