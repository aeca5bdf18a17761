/** Variants of the run without faults, which show whether the checks judge anything. They count in no total. */
import {
  coversTitle,
  MISSING_FIELD,
  titleOfFinding,
  type Obligation,
  type Remark,
  type RunObligations,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';

type RunAgain = Parameters<RunObligations>[1];

/** Each field of a state that a condition reads exists. */
export function fieldsOfStates({ readsStates }: Scenario, { plan }: RunReport, runAgain: RunAgain): Obligation[] {
  if (readsStates !== true) return [];
  return Object.keys(runAgain({ plan: { ...plan, watchesFields: true } }).coverage)
    .flatMap((name) => (name.startsWith(MISSING_FIELD) ? name.slice(MISSING_FIELD.length) : []))
    .map((field) => ({
      rule: 'checks/fields-exist',
      subject: field,
      missing: `A condition reads the field '${field}', which is never there. Correct its name, or give it a first value in start(). A node has the fields id, name, state, isUp, disk and clockMicros. The values of a process are in state.exposed.`,
    }));
}

/** Returns the warnings of the scenario's extension. They fail no campaign, not even with `failOnWarnings`. */
export function warnOfBlindChecks(scenario: Scenario, report: RunReport, runAgain: RunAgain): Remark[] {
  try {
    return (scenario.extension?.findBlindChecks?.(scenario, report, runAgain) ?? []).map((finding) => {
      const title = titleOfFinding(finding);
      const entry = Object.keys(scenario.accept ?? {}).find((each) => coversTitle(each, title));
      return { kind: entry === undefined ? 'warning' : 'accepted', title: entry ?? title, seen: finding.seen };
    });
  } catch (error) {
    // The scenario has not asked for these runs, and need not survive them.
    const seen = `An extra run has ended with an error, so nothing shows that the checks can fail: ${String(error)}`;
    return [{ kind: 'warning', title: 'the checks were not put to the test', seen }];
  }
}
