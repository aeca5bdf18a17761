import type { Scenario } from '@barksim/authoring';
import { registerSwarm } from './swarm.ts';

export { registerSwarm } from './swarm.ts';

export const registerScenarios: readonly Scenario[] = [registerSwarm];
