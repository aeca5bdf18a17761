/** For the packages that add kinds of nodes. Not public. */
export type { RunRules } from './properties/property.ts';
