/** The kit that checks any Raft, your state machine on our Raft, and our Raft with its key-value store. */
export * from '@barksim/authoring/raft';
export {
  DEFAULT_RAFT_OPTIONS,
  makeKeyValueClient,
  makeRaftProgram,
  type RaftOptions,
} from '@barksim/barkfs-nodes/raft';
export { raftServers } from '@barksim/scenarios/raft-servers';
