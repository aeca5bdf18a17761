/** Runs node programs on real sockets, disks and clocks. */
export {
  formatNode,
  nodeIdOf,
  nodeOfScenario,
  readClusterFile,
  SetupError,
  startClient,
  startNode,
} from '@barksim/host';
export type { ClusterNode, Credentials, NodeEvent, NodeOptions, RealNode } from '@barksim/host';

// For commands that set up a cluster
export { createAuthority, isLoopback, listen, makeDirectory, parseAddress, replaceFile } from '@barksim/host';

// Exported here so that a real process doesn't have to load the simulator.
export { MILLISECOND, SECOND } from '@barksim/sim-core';
