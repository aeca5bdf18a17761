/** Finds the parts of a scenario, such as checks and faults, that should have been exercised but weren't. */
import {
  findAcceptEntry,
  isRuleOn,
  titleOfFinding,
  type Gap,
  type Obligation,
  type Remark,
  type Scenario,
} from '@barksim/sim-core';

/** Returns the checks, faults and other items that should have been tested but weren't, unless their rule is off. */
export function findUnmet({ disabledRules }: Scenario, obligations: readonly Obligation[]): Obligation[] {
  return obligations.filter(
    ({ rule, subject, missing }) => missing !== undefined && isRuleOn(disabledRules, rule, subject),
  );
}

/** Converts an unmet requirement to the form that reports use. */
export function gapOf({ rule, subject, missing, pending, isIsolated }: Obligation): Gap {
  return {
    rule,
    ...(subject !== undefined && { subject }),
    text: missing!,
    ...(pending !== undefined && { pending }),
    ...(isIsolated && { isIsolated }),
  };
}

/** Splits unmet obligations into gaps and remarks. `failOnWarnings` makes each unaccepted warning a gap. */
export function judgeUnmet(scenario: Scenario, unmet: readonly Obligation[]): { gaps: Gap[]; remarks: Remark[] } {
  const gaps: Gap[] = [];
  const remarks: Remark[] = [];
  for (const obligation of unmet) {
    const { rule, subject = '', missing: seen = '', isWarning = false } = obligation;
    const title = titleOfFinding({ rule, subject });
    const entry = isWarning ? findAcceptEntry(scenario, title) : undefined;
    if (entry !== undefined) remarks.push({ kind: 'accepted', title: entry, seen });
    else if (isWarning && scenario.failOnWarnings !== true) remarks.push({ kind: 'warning', title, seen });
    else gaps.push(gapOf(obligation));
  }
  return { gaps, remarks };
}
