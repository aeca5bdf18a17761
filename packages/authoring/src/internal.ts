/** For the packages that add kinds of nodes. Not public. */
export type { EndRule, RuleFacts } from './checks/end-rules.ts';
export { checkOf } from './checks/property-checks.ts';
export type { RunRules } from './checks/property.ts';
export type { PlacedProgram } from './groups.ts';
export type { TestDefinition, TesterOptions, TestProgress } from './workload/test-contract.ts';
