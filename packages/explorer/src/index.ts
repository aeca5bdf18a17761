export { exploreInSteps, explore, type Exploration, type ExplorationOptions } from './explore.ts';
export type { FoundViolation, SearchProgress } from './search.ts';
