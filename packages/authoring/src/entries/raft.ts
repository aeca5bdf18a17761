/** Checks any implementation of Raft. See docs/reference/raft-kit.md. */
export type { RaftProperty } from '../raft/properties.ts';
export { raftKit } from '../raft/raft-kit.ts';
export type * from '../raft/views.ts';
