/** Variants of the fault-free run that test whether the checks can fail at all. They are excluded from the totals. */
import {
  coversTitle,
  MISSING_FIELD,
  titleOfFinding,
  type Gap,
  type Obligation,
  type Remark,
  type RunObligations,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';

/** Reruns the same seed with additional options. */
export type RunAgain = Parameters<RunObligations>[1];

/** Reports state fields that a check's condition reads but no node ever defines, which usually means a typo. */
export function fieldsOfStates({ readsStates }: Scenario, { plan }: RunReport, runAgain: RunAgain): Obligation[] {
  if (readsStates !== true) return [];
  return Object.keys(runAgain({ plan: { ...plan, watchesFields: true } }).coverage)
    .flatMap((name) => (name.startsWith(MISSING_FIELD) ? name.slice(MISSING_FIELD.length) : []))
    .map((field) => ({
      rule: 'checks/fields-exist',
      subject: field,
      missing:
        `A condition reads the field '${field}', which is never defined. Fix the name, or initialize it in start(). ` +
        "A node has the fields id, name, state, isUp, disk and clockMicros. A process's values are in state.exposed.",
    }));
}

/** Warns about checks that can never fail. With `failOnWarnings`, they are reported as untested instead. */
export function judgeBlindChecks(
  scenario: Scenario,
  report: RunReport,
  runAgain: RunAgain,
): { remarks: Remark[]; gaps: Gap[] } {
  const remarks: Remark[] = [];
  const gaps: Gap[] = [];
  try {
    for (const finding of scenario.extension?.findBlindChecks?.(scenario, report, runAgain) ?? []) {
      const title = titleOfFinding(finding);
      const { rule, seen } = finding;
      const entry = Object.keys(scenario.accept ?? {}).find((each) => coversTitle(each, title));
      if (entry !== undefined) remarks.push({ kind: 'accepted', title: entry, seen });
      else if (scenario.failOnWarnings === true) gaps.push({ rule, text: `${seen}.` });
      else remarks.push({ kind: 'warning', title, seen });
    }
  } catch (error) {
    // The scenario didn't ask for these runs, so an error in them is only a warning.
    const seen = `Could not confirm that the checks can fail, because the run that tests this threw: ${String(error)}`;
    remarks.push({ kind: 'warning', title: 'could not confirm that the checks can fail', seen });
  }
  return { remarks, gaps };
}
