/** For authors of protocols: fast nodes, calls between them, observers, faults of your own, and checkers of histories. */
export * from '@barksim/authoring/protocols';

// Unit tests of a node
export { scriptNode } from '@barksim/sim-core/testing';
