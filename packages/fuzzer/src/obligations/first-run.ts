/** Examines the fault-free run. If the system doesn't work without faults, injecting them proves nothing. */
import {
  isEmptyRun,
  NO_FAULTS,
  runSeed,
  usualEndMicros,
  type Gap,
  type Obligation,
  type RunObligations,
  type RunReport,
  type Scenario,
  type TraceLine,
} from '@barksim/sim-core';
import { completeRuns } from './checks.ts';
import { fieldsOfStates, type RunAgain } from './extra-runs.ts';
import { findUnmet, gapOf } from './gaps.ts';
import { anyOperationSucceeds } from './operations.ts';

/** Number of output lines to show per node. */
const OUTPUT_LINES = 5;

/** Lists the things that a passing run failed to test. May call `run` to compare it with the fault-free seed. */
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
  // The faults may explain why no request succeeded, so judge by the fault-free run instead.
  const first = run(scenario, NO_FAULTS);
  if (first.verdict === 'violation')
    return unmet.map((each) => gapOf({ ...each, missing: `${each.missing} The seed ${NO_FAULTS} has a violation.` }));
  return findGapsWithoutFaults(scenario, first, (options) => runSeed(scenario, NO_FAULTS, options));
}

/** Lists what a passing fault-free run failed to test. Doesn't list checks skipped because the run ended early. */
function findGapsWithoutFaults(scenario: Scenario, report: RunReport, runAgain: RunAgain): Gap[] {
  return withOutput(findFirstUnmet(scenario, report, runAgain, rulesOf(scenario)), runAgain);
}

/** Like `findGapsWithoutFaults`, but only applies the slow rules if they may explain another gap. */
export function findEarlyGaps(scenario: Scenario, report: RunReport, runAgain: RunAgain): Gap[] {
  const quick = rulesOf(scenario).filter((rule) => !slowRulesOf(scenario).includes(rule));
  const hasGaps = findFirstUnmet(scenario, report, runAgain, quick).length > 0;
  return hasGaps ? findGapsWithoutFaults(scenario, report, runAgain) : [];
}

/** Applies the rules that `findEarlyGaps` has skipped. */
export function findLateGaps(scenario: Scenario, report: RunReport, runAgain: RunAgain): Gap[] {
  return withOutput(findFirstUnmet(scenario, report, runAgain, slowRulesOf(scenario)), runAgain);
}

function rulesOf(scenario: Scenario): RunObligations[] {
  return [
    ...(scenario.extension?.obligations?.ofFirstRun ?? []),
    ({ tested }) => [anyOperationSucceeds(tested)],
    (report) => findEmptyRun(scenario, report),
    (report, runAgain) => fieldsOfStates(scenario, report, runAgain),
  ];
}

function slowRulesOf({ extension }: Scenario): readonly RunObligations[] {
  return extension?.obligations?.slow ?? [];
}

/** Stops at the first rule with gaps, since later rules would only report its consequences. */
function findFirstUnmet(
  scenario: Scenario,
  report: RunReport,
  runAgain: RunAgain,
  rules: readonly RunObligations[],
): Obligation[] {
  for (const find of rules) {
    const unmet = findUnmet(scenario, find(report, runAgain, scenario));
    if (unmet.length > 0) return unmet;
  }
  return [];
}

function findEmptyRun(scenario: Scenario, { tested, untilMicros, plan }: RunReport): Obligation[] {
  if (!isEmptyRun(tested)) return [];
  const nodes = Object.values(tested.nodes).flatMap((members) => Object.keys(members));
  const isCutShort = untilMicros < usualEndMicros(scenario, plan);
  const advice = isCutShort ? 'The run was cut short, so let it run longer.' : 'Add a client that uses the system.';
  const missing = `Nothing happened: no message arrived and no timer fired. ${advice}`;
  return [{ rule: 'run/has-events', nodes, missing }];
}

function withOutput(gaps: readonly Obligation[], runAgain: RunAgain): Gap[] {
  if (gaps.length === 0) return [];
  const printed = new Map<string, string[]>();
  const trace = ({ kind, type, node = '', data, fact }: TraceLine): void => {
    if (kind === 'note' && (type !== 'detail' || fact?.type === 'hint'))
      printed.set(node, [...(printed.get(node) ?? []), String(data)].slice(-OUTPUT_LINES));
  };
  runAgain({ trace });
  return gaps.map((gap) => ({
    ...gapOf(gap),
    output: Object.fromEntries([...printed].filter(([node]) => gap.nodes?.includes(node))),
  }));
}
