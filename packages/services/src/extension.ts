/** The parts that services add to a scenario, in one object. `defineScenario` and the engine know nothing else of them. */
import type { ExtendedScenario, ScenarioExtension, TestDefinition } from '@barksim/authoring/internal';
import type { PlacedProgram } from '@barksim/authoring/protocols';
import type { Plan } from '@barksim/sim-core';
import { ServiceFaults } from './aiming/service-faults.ts';
import { DATABASE_FAULTS } from './faults/databases.ts';
import { USUAL_FIELDS, UsualBehavior } from './profile/usual-behavior.ts';
import { SERVICE_RULES } from './rules/rule-names.ts';
import { findIdleGroups, RUN_GAP_RULES } from './rules/run-gaps.ts';
import { STEPS } from './workload/fewer-steps.ts';
import { checkPlannedWorkload } from './planned-steps.ts';
import { WorkloadTest } from './workload/workload-test.ts';

/** `createTester` returns the program that runs `setup`, `workload` and `finalCheck`. */
export function extendScenario(
  scenario: ExtendedScenario,
  createTester: (definition: TestDefinition) => PlacedProgram,
): ScenarioExtension {
  const steering = new ServiceFaults(scenario);
  const usual = new UsualBehavior();
  let usualFields: Partial<Plan> | undefined;
  const test =
    scenario.test &&
    new WorkloadTest(scenario, createTester(scenario.test), (plan, streams) => steering.needsOf(plan, streams));
  return {
    rules: SERVICE_RULES,
    runGapRules: RUN_GAP_RULES,
    findCampaignGaps: findIdleGroups,
    faultKinds: DATABASE_FAULTS,
    steering,
    planFields: { workload: checkPlannedWorkload, ...USUAL_FIELDS },
    test,
    work: test && STEPS,
    watchRehearsal: (group) => usual.watchNode(group),
    usualBehavior: () => (usualFields ??= usual.toPlan(scenario.rehearse())),
  };
}
