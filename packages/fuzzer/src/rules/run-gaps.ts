/** Examines a run without faults. If the system does not work even then, runs with faults test nothing. */
import {
  isEmptyRun,
  type Gap,
  type NodeGap,
  type RunGapRule,
  type RunReport,
  type Scenario,
  type TraceLine,
} from '@barksim/sim-core';
import { findFailedOperations, withoutDisabled } from './gap.ts';

/** Number of lines of output for each node. */
const OUTPUT_LINES = 5;

/** Runs the same seed again, with these options in addition. */
type RunAgain = Parameters<RunGapRule>[1];

/** Returns the reasons why this run, which had neither faults nor a violation, has tested too little. */
export function findRunGaps(scenario: Scenario, report: RunReport, runAgain: RunAgain): Gap[] {
  // Later rules would only repeat the consequences of an earlier one.
  const rules: readonly RunGapRule[] = [
    ...(scenario.extension?.runGapRules ?? []),
    ({ tested }) => findFailedOperations(tested),
    findEmptyRun,
  ];
  for (const find of rules) {
    const gaps = withoutDisabled(scenario, find(report, runAgain));
    if (gaps.length > 0) return withOutput(gaps, runAgain);
  }
  return [];
}

function findEmptyRun({ tested }: RunReport): NodeGap[] {
  if (!isEmptyRun(tested)) return [];
  const nodes = Object.values(tested.nodes).flatMap((members) => Object.keys(members));
  const text = 'Nothing happens: no node gets a message, and no timer fires. Add a client that uses the system.';
  return [{ rule: 'run/has-events', nodes, text }];
}

function withOutput(gaps: readonly NodeGap[], runAgain: RunAgain): Gap[] {
  const printed = new Map<string, string[]>();
  const trace = ({ kind, type, node = '', data }: TraceLine): void => {
    if (kind === 'note' && type !== 'detail')
      printed.set(node, [...(printed.get(node) ?? []), String(data)].slice(-OUTPUT_LINES));
  };
  runAgain({ trace });
  return gaps.map(({ nodes = [], ...gap }) => ({
    ...gap,
    output: Object.fromEntries([...printed].filter(([node]) => nodes.includes(node))),
  }));
}
