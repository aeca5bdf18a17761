/** Reports that a planted bug violated a property that it is not expected to violate. */
import { wrapped } from '@barksim/debugger';
import type { Failure, PlantedBug, ReportedViolation } from '@barksim/sim-core';
import type { Terminal } from './terminal.ts';

/** A violation, or a failure of a campaign. */
interface Violated extends Pick<ReportedViolation, 'property' | 'harm'> {
  readonly failure?: Failure | undefined;
}

/** Returns the rules that the bug is not expected to violate. Any bug may do harm. Empty without a bug. */
export function unexpectedProperties(bug: PlantedBug | undefined, violations: readonly Violated[]): string[] {
  if (bug === undefined || bug.expectedProperties.length === 0) return [];
  const violated = new Set(violations.map(({ property }) => property));
  for (const each of violations)
    if ((each.failure?.violation ?? each).harm !== undefined) violated.delete(each.property);
  return [...violated].filter((property) => !bug.expectedProperties.includes(property));
}

/** Returns an empty string if all properties are expected. */
export function describeUnexpected(
  { style, width }: Terminal,
  bug: PlantedBug | undefined,
  violations: readonly Violated[],
): string {
  const expected = bug?.expectedProperties.join(' or ');
  return unexpectedProperties(bug, violations)
    .map((property) => `Unexpected property ${style.bad(property)}: bug ${bug?.id} is expected to violate ${expected}`)
    .map((text) => wrapped(text, width, '', '  '))
    .join('\n');
}
