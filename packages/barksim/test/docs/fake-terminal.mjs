/** Preloaded into `barksim`: makes it draw on its standard output as on a terminal. */
Object.assign(process.stdin, { isTTY: true, setRawMode() {} });
Object.assign(process.stdout, { isTTY: true, columns: 100, rows: 28 });
