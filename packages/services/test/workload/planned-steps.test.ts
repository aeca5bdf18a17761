import { findProblem } from '@barksim/sim-core/schema';
import { expect, it } from 'vitest';
import { PLANNED_WORKLOAD, type PlannedStep, type Workload } from '../../src/workload/planned-steps.ts';

it('a failure file can contain every workload field', () => {
  const step: Required<PlannedStep> = { name: 'pay', number: 1, client: 1, atMicros: 0, seed: 1, request: 1 };
  const workload: Required<Omit<Workload, 'isSelfPaced' | 'isWiped'>> = {
    bursts: [{ atMicros: 1 }],
    startDelayMicros: 1_000,
    valueBytes: 512,
    hasFullValues: true,
    ports: {},
    stepLimitMicros: 1,
    steps: [step],
    unreachedTimers: ['jobs.js:3'],
    unreplayed: { pay: [2] },
    overlapsRequests: true,
  };
  expect(findProblem(workload, PLANNED_WORKLOAD)).toBeUndefined();
});
