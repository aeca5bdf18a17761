/** Checks for any Raft implementation, plus a built-in Raft that replicates a key-value store or your own state. */
export * from '@barksim/authoring/raft';
export {
  DEFAULT_RAFT_OPTIONS,
  makeKeyValueClient,
  makeRaftProgram,
  type RaftOptions,
} from '@barksim/barkfs-nodes/raft';
export { raftServers } from '@barksim/scenarios/raft-servers';
