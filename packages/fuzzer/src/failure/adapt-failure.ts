/**
 * Adapts a saved failure to the current version of its scenario and validates the names it uses. Otherwise, a fault or
 * intervention with an outdated name would silently do nothing, and the bug would appear to be fixed.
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
import { rejectUntrustedStrings } from './untrusted-strings.ts';
import { checkPlan } from './validate-failure.ts';

/**
 * Returns the failure with up-to-date node ids in its faults. Throws ScenarioError if the plan is invalid for the
 * scenario, uses an unknown name, or is unsafe to run.
 */
export function adaptFailure(scenario: Scenario, failure: Failure): Failure {
  checkPlan(scenario, failure);
  rejectUntrustedStrings(scenario, failure);
  const { plan, options } = failure;
  const nodeNames = nodeNamesOf(scenario, plan, options.bug ?? undefined);
  const adapted = { ...failure, nodeNames, plan: renumberNodes(plan, failure.nodeNames, nodeNames) };
  // Building the world validates all the names that `bindNames` doesn't.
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
