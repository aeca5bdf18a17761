/** Turns obligations into gaps. A gap is an obligation that was neither met nor explicitly waived. */
import { isRuleOn, type Gap, type Obligation, type Scenario } from '@barksim/sim-core';

/** Returns the obligations that are neither met nor waived. */
export function findUnmet({ disabledRules }: Scenario, obligations: readonly Obligation[]): Obligation[] {
  return obligations.filter(
    ({ rule, subject, missing }) => missing !== undefined && isRuleOn(disabledRules, rule, subject),
  );
}

/** Converts an unmet obligation to a gap. */
export function gapOf({ rule, subject, missing, pending, isIsolated }: Obligation): Gap {
  return {
    rule,
    ...(subject !== undefined && { subject }),
    text: missing!,
    ...(pending !== undefined && { pending }),
    ...(isIsolated && { isIsolated }),
  };
}
