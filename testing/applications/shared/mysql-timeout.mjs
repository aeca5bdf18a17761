/** Ends the connections of a pool of mysql2 after 10 s of silence. The pool has no such option. */
export function addTimeout(pool) {
  pool.on('connection', ({ stream }) => stream.setTimeout(10_000, () => stream.destroy(new Error('MySQL is silent'))));
}
