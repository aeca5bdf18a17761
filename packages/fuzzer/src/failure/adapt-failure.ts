/** Adapts a saved failure to a scenario that has changed since. */
import { namesIn, nodeNamesOf, targetsOf, type Failure, type Scenario } from '@barksim/sim-core';
import { renumberNodes } from '../shrink/renumber-nodes.ts';
import { refuseForeignText } from './foreign-text.ts';
import { checkPlan } from './validate-failure.ts';

/** Throws ScenarioError if the plan of a failure is not valid for the scenario, or must not run. */
export function checkFailure(scenario: Scenario, failure: Failure): void {
  checkPlan(scenario, failure);
  refuseForeignText(scenario, failure);
}

/** Returns the failure with the current node ids in its faults. Throws if the scenario cannot or must not run the plan. */
export function adaptFailure(scenario: Scenario, failure: Failure): Failure {
  checkFailure(scenario, failure);
  const { plan, options } = failure;
  const nodeNames = nodeNamesOf(scenario, plan, options.bug ?? undefined);
  return { ...failure, nodeNames, plan: renumberNodes(plan, failure.nodeNames, nodeNames) };
}

/**
 * Returns a node, message type or timer type in the plan of the failure that the scenario does not have any more. Such a
 * fault or intervention affects nothing.
 */
export function findOutdatedName(scenario: Scenario, { plan, options, nodeNames }: Failure): string | undefined {
  const { nodes } = scenario.build(plan, options.bug ?? undefined);
  const known = {
    node: nodes.map(({ name }) => name),
    message: nodes.flatMap(({ program }) => program.messageTypes),
    timer: nodes.flatMap(({ program }) => program.timerTypes),
  };
  const targets = plan.faults.flatMap(targetsOf).filter((target) => typeof target === 'number');
  const names = [
    ...targets.map((id) => ({ kind: 'node', name: nodeNames[id] as string }) as const),
    ...(plan.interventions ?? []).flatMap(namesIn),
  ];
  const unknown = names.find(({ kind, name }) => !known[kind].includes(name));
  return unknown && `${unknown.kind} ${unknown.name}`;
}
