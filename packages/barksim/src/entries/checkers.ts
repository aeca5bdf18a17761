/** Checks of recorded histories: linearizability, session guarantees and isolation levels. */
export * from '@barksim/checkers';
