/** The kit that checks any implementation of Raft, and our own Raft with its key-value store, as node programs. */
export * from '@barksim/authoring/raft';
export * from '@barksim/barkfs-nodes/raft';
export * from '@barksim/scenarios/raft-servers';
