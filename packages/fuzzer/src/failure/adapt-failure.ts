/**
 * Adapts a saved failure to a scenario that has changed since, and binds its names. A fault or an intervention with an
 * outdated name would affect nothing, and the bug would seem to be fixed.
 */
import {
  checkArguments,
  checkName,
  namesIn,
  nodeNamesOf,
  replayOptions,
  targetsOf,
  type Failure,
  type Scenario,
} from '@barksim/sim-core';
import { WorldSource } from '@barksim/sim-core/internal';
import { renumberNodes } from '../simpler-plan.ts';
import { refuseForeignText } from './foreign-text.ts';
import { checkPlan } from './validate-failure.ts';

/**
 * Returns the failure with the current node ids in its faults. Throws ScenarioError if its plan is not valid for the
 * scenario, has a name that the scenario lacks, or must not run.
 */
export function adaptFailure(scenario: Scenario, failure: Failure): Failure {
  checkPlan(scenario, failure);
  refuseForeignText(scenario, failure);
  const { plan, options } = failure;
  const nodeNames = nodeNamesOf(scenario, plan, options.bug ?? undefined);
  const adapted = { ...failure, nodeNames, plan: renumberNodes(plan, failure.nodeNames, nodeNames) };
  // A world binds the other names of its plan.
  const { codes } = new WorldSource(scenario, failure.seed, replayOptions(adapted)).create();
  checkArguments(
    () => undefined,
    () => bindNames(failure, { node: nodeNames, message: codes.messageNames, timer: codes.timerNames }),
  );
  return adapted;
}

function bindNames({ plan, nodeNames }: Failure, known: Record<'node' | 'message' | 'timer', readonly string[]>): void {
  const asNode = (name: string) => ({ kind: 'node', name }) as const;
  const ids = plan.faults.flatMap(targetsOf).filter((target) => typeof target === 'number');
  const places = {
    nodeNames: ids.flatMap((id) => nodeNames[id] ?? []).map(asNode),
    'plan.interventions': (plan.interventions ?? []).flatMap(namesIn),
    'plan.inputs': (plan.inputs ?? []).map(({ node }) => asNode(node)),
  };
  for (const [place, names] of Object.entries(places))
    for (const { kind, name } of names) checkName(name, known[kind], `${kind} '${name}' in ${place}`);
}
