/** Runs node programs on real sockets, disks and clocks. */
export * from '@barksim/host';

// A real process then does not have to load the simulator.
export { MILLISECOND, SECOND } from '@barksim/sim-core';
