/** Reports when a known bug violates a property that it isn't expected to. */
import { wrapped } from '@barksim/debugger';
import type { Failure, PlantedBug, ReportedViolation } from '@barksim/sim-core';
import type { Terminal } from './terminal.ts';

/** A violation from a single run, or a failure from a campaign. */
interface Violated extends Pick<ReportedViolation, 'property' | 'harm'> {
  readonly failure?: Failure | undefined;
}

/**
 * Returns the violated properties that `bug` doesn't list as expected, or an empty list if no bug is enabled.
 * Violations that users would notice, such as data loss, never count as unexpected.
 */
export function unexpectedProperties(bug: PlantedBug | undefined, violations: readonly Violated[]): string[] {
  if (bug === undefined || bug.expectedProperties.length === 0) return [];
  const violated = new Set(violations.map(({ property }) => property));
  for (const each of violations)
    if ((each.failure?.violation ?? each).harm !== undefined) violated.delete(each.property);
  return [...violated].filter((property) => !bug.expectedProperties.includes(property));
}

/** Describes the unexpected violations. Returns an empty string if there are none. */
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
