/** Variants of the run without faults, which show whether the checks judge anything. They count in no total. */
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

/** Returns the warnings of the scenario's extension. With `failOnWarnings` they are gaps, because no run has failed. */
export function judgeBlindChecks(
  scenario: Scenario,
  report: RunReport,
  runAgain: RunAgain,
): { remarks: Remark[]; gaps: Gap[] } {
  const [remarks, gaps]: [Remark[], Gap[]] = [[], []];
  try {
    for (const finding of scenario.extension?.findBlindChecks?.(scenario, report, runAgain) ?? []) {
      const [title, { rule, seen }] = [titleOfFinding(finding), finding];
      const entry = Object.keys(scenario.accept ?? {}).find((each) => coversTitle(each, title));
      if (entry !== undefined) remarks.push({ kind: 'accepted', title: entry, seen });
      else if (scenario.failOnWarnings === true) gaps.push({ rule, text: `${seen}.` });
      else remarks.push({ kind: 'warning', title, seen });
    }
  } catch (error) {
    // The scenario has not asked for these runs, and need not survive them.
    const seen = `An extra run has ended with an error, so nothing shows that the checks can fail: ${String(error)}`;
    remarks.push({ kind: 'warning', title: 'the checks were not put to the test', seen });
  }
  return { remarks, gaps };
}
