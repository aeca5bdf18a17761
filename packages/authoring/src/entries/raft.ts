/** Checks for any Raft implementation. See docs/reference/raft-kit.md. */
export { raftMoments } from '../raft/moments.ts';
export { raftKit } from '../raft/raft-kit.ts';
export { raftSituations } from '../raft/situations.ts';
export type { RaftKitOptions, RaftMessageView, RaftPacket, RaftView } from '../raft/views.ts';
