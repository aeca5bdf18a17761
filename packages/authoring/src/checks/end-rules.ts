/** The built-in rules that a kind of node brings, and that judge its nodes at the end of a run. */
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
  /** Whether it can judge this run. Default: true. */
  applies?(run: RuleFacts): boolean;
  /** Returns what is wrong with a node if it lasts. The node may be of any kind, and may be down. */
  suspect(group: string, node: NodeId, view: WorldView, run: RuleFacts): readonly Suspicion[];
}

export interface RuleFacts extends RunFacts, Pick<Roster, 'groups'>, Pick<CheckedRun, 'plan' | 'faultsEnd'> {
  /** The time that the system gets to recover. */
  readonly limitMicros: Micros;
  /** Whether the scenario has set this time. */
  readonly isLimitSet: boolean;
}

/** Returns the rules as the engine takes them, or undefined if none is on. */
export function combineEndRules(all: readonly EndRule[], run: RuleFacts): EndRules | undefined {
  const rules = all.filter((each) => run.isOn(each.rule) && each.applies?.(run) !== false);
  const limit = formatDuration(run.limitMicros);
  const verdict = ` (still failing after ${limit} without faults, the \`recoversWithin\` limit)`;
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
