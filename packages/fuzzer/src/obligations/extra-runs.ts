/** Extra runs that test whether the checks can fail at all. They are excluded from the totals. */
import {
  DISTURBED_CHECK,
  findAcceptEntry,
  KNOWN_FIELD,
  MISSING_FIELD,
  type Counts,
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

/** A run with faults isn't repeated to look for misspelled fields if it has more events than this. */
const MAX_WATCHED_EVENTS = 50_000;

/** Reports state fields that a check's condition reads but no node ever defines, which usually means a typo. */
export function fieldsOfStates({ readsStates }: Scenario, report: RunReport, runAgain: RunAgain): Obligation[] {
  return readsStates === true ? missingFields(watchFields(report, runAgain)) : [];
}

/**
 * Returns the coverage counters for fields that are missing in a run with faults. A field that the fault-free run
 * defines isn't a typo, because a fault may just have kept a node from setting it.
 */
export function fieldsAfterFaults(
  { readsStates }: Scenario,
  report: RunReport,
  runAgain: RunAgain,
  runWithoutFaults: RunAgain,
): Counts {
  if (readsStates !== true || report.faultsFired.length === 0 || report.events > MAX_WATCHED_EVENTS) return {};
  const missing = Object.entries(watchFields(report, runAgain)).filter(([name]) => name.startsWith(MISSING_FIELD));
  if (missing.length === 0) return {};
  const usual = runWithoutFaults({ watchesFields: true }).coverage;
  return Object.fromEntries(missing.filter(([name]) => !(name.replace(MISSING_FIELD, KNOWN_FIELD) in usual)));
}

function watchFields({ plan, coverage }: RunReport, runAgain: RunAgain): Counts {
  return plan.watchesFields === true ? coverage : runAgain({ plan, watchesFields: true }).coverage;
}

/** Runs a seed and watches its fields at the same time. Repeats the run if that may have changed its verdict. */
export function runWatchingFields({ readsStates }: Scenario, run: RunAgain): RunReport {
  const report = readsStates === true ? run({ watchesFields: true }) : undefined;
  return report?.verdict === 'pass' && !(DISTURBED_CHECK in report.coverage) ? report : run({});
}

export function missingFields(coverage: Counts): Obligation[] {
  return Object.keys(coverage)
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
      const entry = findAcceptEntry(scenario, title);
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
