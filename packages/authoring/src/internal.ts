/** For the packages that add kinds of nodes. Not public. */
export type { EndRule, RuleFacts } from './properties/end-rules.ts';
export type { RunRules } from './properties/property.ts';
export type { PlacedProgram } from './groups.ts';
export type { TestDefinition, TesterOptions, TestProgress } from './workload/test-contract.ts';
