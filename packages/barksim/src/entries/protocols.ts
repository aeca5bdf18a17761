/** Tools for protocol authors: low-level node programs, RPC, observers, custom faults and history checkers. */
export * from '@barksim/authoring/protocols';

// For unit testing a node
export { scriptNode } from '@barksim/sim-core/testing';
