/** Finds the parts of a scenario, such as checks and faults, that should have been exercised but weren't. */
import { isRuleOn, type Gap, type Obligation, type Scenario } from '@barksim/sim-core';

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
