/** A final check must judge something: it reads from the system, and it fails if the system forgets everything. */
import {
  isRuleOn,
  MILLISECOND,
  SECOND,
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

/** The final check receives data while it runs. */
export function finalCheckReads({ checks, finalCheckReads: reads = 0 }: Tested): Obligation[] {
  // `checks/run` reports a final check that has not run.
  if ((checks['finalCheck'] ?? 0) === 0) return [];
  const missing =
    'The final check has never read anything from the system. If it loops over a list, see whether the steps fill that list. ' +
    'If it makes requests, await them. It needs no request if it only judges what the steps have collected.';
  return [{ rule: 'checks/read', missing: reads > 0 ? undefined : missing, pending: 'a read of the final check' }];
}

/** The time that the nodes get to start again. A check that has not passed by then has noticed the loss. */
const RESTART_MICROS: Micros = 15 * SECOND;
/** The wiped run may have this many times as many events as the run without faults. */
const EVENT_FACTOR = 10;

/** Repeats the run without faults, but wipes all nodes. Returns a warning if all checks of the scenario still pass. */
export function findBlindChecks(
  { disabledRules }: Scenario,
  report: RunReport,
  runAgain: (options: RunOptions) => RunReport,
): RuleFinding[] {
  const rule = 'checks/notice-loss';
  // Without a read, `checks/read` says more.
  if (!isRuleOn(disabledRules, rule) || report.tested.finalCheckReads === undefined) return [];
  if (onlyReads(report)) return [];
  const plan = withWipe(report);
  const untilMicros = plan.faultsEndMicros! + RESTART_MICROS;
  const { violations, tested } = runAgain({ plan, untilMicros, maxEvents: EVENT_FACTOR * report.events });
  // Only the findings of built-in rules have a title.
  const isNoticed = violations.some(({ title }) => title === undefined) || tested.checks['finalCheck'] === 0;
  if (isNoticed) return [];
  const seen =
    'In an extra run, all nodes have lost their memory and their disks, and the final check has still passed. ' +
    `Compare what the system returns with what it has confirmed, and await each call. A failed check is tried again, so it must not use up its list. If the check rightly holds without data, disable the rule "${rule}"`;
  return [
    { rule, subject: 'the final check passes when all data is lost', expected: 'a check fails', seen, isWarning: true },
  ];
}

/** Such steps leave nothing to lose. A wrong guess costs only the warning. */
function onlyReads(report: RunReport): boolean {
  const routesOfSteps = Object.values(report.tested.steps ?? {}).map(({ responses = {} }) => Object.keys(responses));
  const isReading = (routes: readonly string[]): boolean => routes.length > 0 && !routes.some(isWriteRoute);
  return routesOfSteps.length > 0 && routesOfSteps.every(isReading) && !hasWritten(report);
}

/** The steps come before the wipe, so that their assertions do not speak for the final check. */
function withWipe({ plan, tested }: RunReport): Plan {
  // The last node is the test process.
  const nodes = [...Object.values(tested.nodes).flatMap(Object.keys).keys()].slice(0, -1);
  const at = Math.max(0, plan.faultsEndMicros! - 2 * MILLISECOND);
  const wipe = { kind: 'crash-and-wipe', nodes, at, until: at + MILLISECOND } as const;
  return { ...plan, drawsNoFaults: false, faults: [wipe], workload: { ...plan.workload!, isWiped: true } };
}
