/** The one rule for all obligations: each is met, or waived by name, or a gap. */
import { isRuleOn, type Gap, type Obligation, type Scenario } from '@barksim/sim-core';

/** Returns the obligations that are neither met nor waived. */
export function findUnmet({ disabledRules }: Scenario, obligations: readonly Obligation[]): Obligation[] {
  return obligations.filter(
    ({ rule, subject, missing }) => missing !== undefined && isRuleOn(disabledRules, rule, subject),
  );
}

/** The obligation must be unmet. */
export function gapOf({ rule, subject, missing, pending, isIsolated }: Obligation): Gap {
  return {
    rule,
    ...(subject !== undefined && { subject }),
    text: missing!,
    ...(pending !== undefined && { pending }),
    ...(isIsolated && { isIsolated }),
  };
}
