/** All built-in scenarios. A campaign's worker threads import this module to look up their scenario. */
import type { Scenario } from '@barksim/authoring';
import { barkfsScenarios } from './barkfs/index.ts';
import { barkfsCaptured } from './barkfs/captured.ts';
import { raftScenarios } from './raft/index.ts';
import { incidentScenarios } from './incidents/index.ts';

export const scenarios: readonly Scenario[] = [
  ...raftScenarios,
  ...barkfsScenarios,
  barkfsCaptured,
  ...incidentScenarios,
];

export function findScenario(name: string): Scenario | undefined {
  return scenarios.find((scenario) => scenario.name === name);
}
