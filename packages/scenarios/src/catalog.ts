/** All built-in scenarios. Worker threads of a campaign import this module to find their scenario. */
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
