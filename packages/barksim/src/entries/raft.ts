/** The kit that checks any Raft, your state machine on our Raft, and our Raft with its key-value store. */
export * from '@barksim/authoring/raft';
export * from '@barksim/barkfs-nodes/raft';
export * from '@barksim/scenarios/raft-servers';
