/** Adds the rules, faults and workload for testing services to a scenario. The engine only reaches them this way. */
import type { ExtendedScenario, ProfilingSetup, ScenarioExtension } from '@barksim/authoring/internal';
import type { PlacedProgram } from '@barksim/authoring/protocols';
import { checkArguments } from '@barksim/sim-core';
import { ServiceFaults } from './faults/targeting/service-faults.ts';
import { SERVICE_FAULTS } from './faults/kinds/all.ts';
import { obligationsOf } from './obligations/all.ts';
import { findBlindChecks } from './obligations/final-check.ts';
import { findClusterGroups } from './obligations/members.ts';
import { profileOf, type ServiceSetup } from './profile/learn-profile.ts';
import { isUsualLine } from './profile/line-kinds.ts';
import { findProfile, forgetProfile } from './profile/profile-cache.ts';
import { USUAL_FIELDS } from './profile/usual-behavior.ts';
import { bindGroup, findStore, noticesLoss } from './cluster-clients/http-key-value.ts';
import { bindHosts } from './recorded-requests/bind-hosts.ts';
import { SERVICE_RULES, SEVERITY_OF_RULE } from './rules/rule-names.ts';
import { readSubject } from './rules/subjects.ts';
import { SCRIPT } from './serial-runs/script.ts';
import { SerialTrials } from './serial-runs/serial-trials.ts';
import { WorkloadTest } from './test-process/workload-test.ts';
import { STEPS } from './workload/fewer-steps.ts';
import { PLANNED_WORKLOAD } from './workload/planned-steps.ts';
import { checkNeedsNoTest, checkSuitsTest, readTestDefinition, type TestDefinition } from './workload/test-options.ts';

/** Adds service rules, faults and workloads to a scenario. `createTester` returns the program that runs the test. */
export function extendScenario(
  extended: ExtendedScenario,
  createTester: (definition: TestDefinition) => PlacedProgram,
): ScenarioExtension {
  const scenario = { ...extended, test: readTestDefinition(extended) };
  const steering = new ServiceFaults(scenario);
  const complete = (setup: ProfilingSetup): ServiceSetup => ({
    ...setup,
    localhost: scenario.options.localhost ?? {},
    drawsFaults: scenario.faults.isDrawn,
    findsIdlePaths: scenario.faults.isDrawn && scenario.faults.allows('idle-drop'),
  });
  const driver =
    scenario.test &&
    new WorkloadTest(scenario, createTester(scenario.test), (plan, { seed }) => steering.needsOf(plan, seed));
  const steps = Object.keys(scenario.test?.functions.workload ?? {});
  const calledGroup = findStore(scenario.options)?.group;
  // The nodes can depend on the settings, so this map can't be filled until `check` is called.
  const clusterGroups = new Map<string, string[]>();
  return {
    rules: SERVICE_RULES,
    readSubject: (rule, subject, findGroups) => readSubject(rule, subject, { steps, findGroups }),
    severities: SEVERITY_OF_RULE,
    findBlindChecks: noticesLoss(scenario.options) ? () => [] : findBlindChecks,
    isUsualLine,
    obligations: obligationsOf(clusterGroups, scenario.test?.serialRuns === true),
    faultKinds: SERVICE_FAULTS,
    steering,
    findTargets: (cluster) => steering.findTargets(cluster),
    planFields: { workload: PLANNED_WORKLOAD, script: SCRIPT, ...USUAL_FIELDS },
    driver,
    check(cluster, checks) {
      for (const [group, peers] of findClusterGroups(cluster, calledGroup)) clusterGroups.set(group, peers);
      if (scenario.test === undefined) return checkNeedsNoTest(cluster);
      checkSuitsTest(scenario, checks);
      bindHosts(scenario.test.functions.workload, cluster);
      bindGroup(scenario.test.functions, cluster);
    },
    work: driver && STEPS,
    namedSeeds: scenario.test?.serialRuns === true ? new SerialTrials(scenario) : undefined,
    learn: (setup) => checkArguments(scenario.locate, () => findProfile(complete(setup))),
    forget: (setup) => forgetProfile(complete(setup)),
    usualBehavior: () => profileOf(scenario).usual,
  };
}
