export * from './catalog.ts';
export { incidents, type Incident } from './incidents/index.ts';
export { makeRaftBench } from './raft/index.ts';
export { makeLargeCluster } from './barkfs/index.ts';
export { makeBarkfsPrograms } from './barkfs/programs.ts';
export { barkfsZoo } from './barkfs/zoo/index.ts';
export { makeKitOnly } from './raft/kit-only.ts';
export { raftViews } from './raft/views.ts';
