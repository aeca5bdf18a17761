/** Tools for unit tests of a node program. */
export * from '@barksim/sim-core/testing';
