/** Closes a mysql2 pool's connections after 10 s of silence, since the pool has no option for that. */
export function addTimeout(pool) {
  pool.on('connection', ({ stream }) => stream.setTimeout(10_000, () => stream.destroy(new Error('MySQL is silent'))));
}
