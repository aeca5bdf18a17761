/** Examines a run without faults. If the system does not work even then, runs with faults test nothing. */
import {
  isEmptyRun,
  NO_FAULTS,
  runSeed,
  type Gap,
  type Obligation,
  type RunObligations,
  type RunReport,
  type Scenario,
  type TraceLine,
} from '@barksim/sim-core';
import { completeRuns } from './checks.ts';
import { fieldsOfStates } from './extra-runs.ts';
import { findUnmet, gapOf } from './gaps.ts';
import { anyOperationSucceeds } from './operations.ts';

/** Number of lines of output for each node. */
const OUTPUT_LINES = 5;

/** Runs the same seed again, with these options in addition. */
type RunAgain = Parameters<RunObligations>[1];

/** Returns the reasons why this run, which has no violation, has tested too little. `run` runs another seed. */
export function findRunGaps(
  scenario: Scenario,
  report: RunReport,
  runAgain: RunAgain,
  run: typeof runSeed = runSeed,
): Gap[] {
  const skipped = findUnmet(scenario, completeRuns(report.tested));
  if (skipped.length > 0) return skipped.map(gapOf);
  if (report.seed === NO_FAULTS || report.faultsFired.length === 0)
    return findGapsWithoutFaults(scenario, report, runAgain);
  const requests = scenario.extension?.obligations?.ofRunWithFaults?.(report) ?? [];
  const unmet = findUnmet(scenario, [...requests, anyOperationSucceeds(report.tested)]);
  if (unmet.length === 0) return [];
  // With faults, a single run may well have no successful request.
  const first = run(scenario, NO_FAULTS);
  if (first.verdict === 'violation')
    return unmet.map((each) => gapOf({ ...each, missing: `${each.missing} The seed ${NO_FAULTS} has a violation.` }));
  return findGapsWithoutFaults(scenario, first, (options) => runSeed(scenario, NO_FAULTS, options));
}

/** The run has neither faults nor a violation. A campaign goes on after one that is cut short. */
export function findGapsWithoutFaults(scenario: Scenario, report: RunReport, runAgain: RunAgain): Gap[] {
  // Later rules would only repeat the consequences of an earlier one.
  const rules: readonly RunObligations[] = [
    ...(scenario.extension?.obligations?.ofFirstRun ?? []),
    ({ tested }) => [anyOperationSucceeds(tested)],
    findEmptyRun,
    () => fieldsOfStates(scenario, report, runAgain),
  ];
  for (const find of rules) {
    const gaps = findUnmet(scenario, find(report, runAgain, scenario));
    if (gaps.length > 0) return withOutput(gaps, runAgain);
  }
  return [];
}

function findEmptyRun({ tested }: RunReport): Obligation[] {
  if (!isEmptyRun(tested)) return [];
  const nodes = Object.values(tested.nodes).flatMap((members) => Object.keys(members));
  const missing = 'Nothing happens: no node gets a message, and no timer fires. Add a client that uses the system.';
  return [{ rule: 'run/has-events', nodes, missing }];
}

function withOutput(gaps: readonly Obligation[], runAgain: RunAgain): Gap[] {
  const printed = new Map<string, string[]>();
  const trace = ({ kind, type, node = '', data }: TraceLine): void => {
    if (kind === 'note' && type !== 'detail')
      printed.set(node, [...(printed.get(node) ?? []), String(data)].slice(-OUTPUT_LINES));
  };
  runAgain({ trace });
  return gaps.map((gap) => ({
    ...gapOf(gap),
    output: Object.fromEntries([...printed].filter(([node]) => gap.nodes?.includes(node))),
  }));
}
