/** Tools for protocol authors: fast nodes, RPC, observers, custom faults and history checkers. */
export * from '@barksim/authoring/protocols';

// For unit testing a node
export { scriptNode } from '@barksim/sim-core/testing';
