/** Built-in rules that are specific to one kind of node and are checked at the end of a run. */
import {
  formatDuration,
  type EndRules,
  type Micros,
  type NodeId,
  type Rule,
  type Suspicion,
  type WorldView,
} from '@barksim/sim-core';
import type { Roster } from '../program.ts';
import type { CheckedRun } from './check.ts';
import type { RunFacts } from './property.ts';

export interface EndRule {
  readonly rule: Rule;
  /** Whether the rule applies to this run. Default: true. */
  applies?(run: RuleFacts): boolean;
  /** Returns the node's current problems. Each is only reported if it persists. Called for every node, up or down. */
  suspect(group: string, node: NodeId, view: WorldView, run: RuleFacts): readonly Suspicion[];
}

export interface RuleFacts extends RunFacts, Pick<Roster, 'groups'>, Pick<CheckedRun, 'plan' | 'faultsEnd'> {
  /** How long the system has to recover. */
  readonly limitMicros: Micros;
  /** Whether `limitMicros` comes from the scenario's `recoversWithin` option rather than from a default. */
  readonly isLimitSet: boolean;
}

/** Combines the rules into the form that the engine expects. Returns undefined if none are enabled. */
export function combineEndRules(all: readonly EndRule[], run: RuleFacts, hasFile = true): EndRules | undefined {
  const rules = all.filter((each) => run.isOn(each.rule) && each.applies?.(run) !== false);
  const limit = formatDuration(run.limitMicros);
  const verdict = ` (still failing after ${limit} without faults${hasFile ? ', the `recoversWithin` limit' : ''})`;
  const suspect = (view: WorldView, each: EndRule): Suspicion[] =>
    Object.entries(run.groups)
      .filter(([group]) => run.isOn(each.rule, group))
      .flatMap(([group, nodes]) => nodes.flatMap((node) => each.suspect(group, node, view, run)))
      .map((found) => (found.isWarning === true ? found : { ...found, seen: found.seen + verdict }));
  if (rules.length === 0) return undefined;
  return {
    names: rules.map(({ rule }) => rule),
    atMicros: run.durationMicros,
    assuredUntilMicros: run.isLimitSet
      ? Math.max(run.faultsEndMicros, run.durationMicros) + run.limitMicros
      : undefined,
    suspect: (view) => rules.flatMap((each) => suspect(view, each)),
  };
}
