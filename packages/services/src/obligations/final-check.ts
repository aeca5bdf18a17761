/** Verifies that the final check is meaningful: it must read from the system, and fail if all data is lost. */
import {
  isRuleOn,
  MILLISECOND,
  SECOND,
  SeededStreams,
  type Micros,
  type Obligation,
  type Plan,
  type RunOptions,
  type RunReport,
  type RuleFinding,
  type Scenario,
  type Tested,
} from '@barksim/sim-core';
import { isWriteRoute } from '@barksim/wire';
import { hasWritten } from './steps.ts';

/** Requires the final check to receive data from the system at least once. */
export function finalCheckReads({ checks, finalCheckReads: reads = 0 }: Tested): Obligation[] {
  // If the final check never ran, `checks/run` reports that.
  if ((checks['finalCheck'] ?? 0) === 0) return [];
  const missing =
    'The final check never read anything from the system. If it loops over a list, make sure that the steps fill ' +
    'that list. If it makes requests, await them. If it only checks data that the steps collected, disable this rule.';
  return [{ rule: 'checks/read', missing: reads > 0 ? undefined : missing, pending: 'a read by the final check' }];
}

/** If the final check still hasn't passed this long after all data is erased, it counts as having noticed the loss. */
const RESTART_MICROS: Micros = 15 * SECOND;
/** The event limit for the run that wipes all nodes, as a multiple of the event count without faults. */
const EVENT_FACTOR = 10;

/** Repeats the fault-free run, erasing all nodes' data before the final check. Returns a warning if it still passes. */
export function findBlindChecks(
  scenario: Scenario,
  report: RunReport,
  runAgain: (options: RunOptions) => RunReport,
): RuleFinding[] {
  const rule = 'checks/notice-loss';
  // If the final check reads nothing, `checks/read` gives a more helpful message.
  if (!isRuleOn(scenario.disabledRules, rule) || report.tested.finalCheckReads === undefined) return [];
  if (onlyReads(report)) return [];
  const plan = withWipe(scenario.drawWithoutFaults!(new SeededStreams(report.seed), { isTimed: true }), report.tested);
  const untilMicros = plan.faultsEndMicros! + RESTART_MICROS;
  const { violations, tested } = runAgain({ plan, untilMicros, maxEvents: EVENT_FACTOR * report.events });
  // Only the findings of built-in rules have a title.
  const isNoticed = violations.some(({ title }) => title === undefined) || tested.checks['finalCheck'] === 0;
  if (isNoticed) return [];
  const seen =
    "In an extra run, barksim erased every node's memory and disk, and the final check still passed. " +
    'Compare what the system returns with what it acknowledged, and await each call. ' +
    'If the check loops over a list, do not remove items from it: a failed check is retried and would skip them. ' +
    `If the check is meant to pass without data, disable the rule "${rule}"`;
  return [
    { rule, subject: 'the final check passes when all data is lost', expected: 'a check fails', seen, isWarning: true },
  ];
}

/** Guesses whether the workload is read-only, in which case the final check can't be expected to detect data loss. */
function onlyReads(report: RunReport): boolean {
  const routesOfSteps = Object.values(report.tested.steps ?? {}).map(({ responses = {} }) => Object.keys(responses));
  const isReading = (routes: readonly string[]): boolean => routes.length > 0 && !routes.some(isWriteRoute);
  return routesOfSteps.length > 0 && routesOfSteps.every(isReading) && !hasWritten(report);
}

/** Adds a wipe of all nodes after the steps, so that only the final check can notice it. */
function withWipe(plan: Plan, tested: Tested): Plan {
  // The last node is the test process.
  const nodes = [...Object.values(tested.nodes).flatMap(Object.keys).keys()].slice(0, -1);
  const at = Math.max(0, plan.faultsEndMicros! - 2 * MILLISECOND);
  const wipe = { kind: 'wipe-disk', nodes, at, until: at + MILLISECOND } as const;
  return { ...plan, drawsNoFaults: false, faults: [wipe], workload: { ...plan.workload!, isWiped: true } };
}
