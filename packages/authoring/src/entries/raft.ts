/** Checks any implementation of Raft. See docs/reference/raft-kit.md. */
export { raftKit } from '../raft/raft-kit.ts';
export type { RaftKitOptions, RaftMessageView, RaftView } from '../raft/views.ts';
