/** Reports that a planted bug violated a property that it is not expected to violate. */
import { wrapped } from '@barksim/debugger';
import type { PlantedBug } from '@barksim/sim-core';
import type { Terminal } from './terminal.ts';

/** Returns the properties that the bug is not expected to violate. Empty without a bug. */
export function unexpectedProperties(
  bug: PlantedBug | undefined,
  violations: readonly { readonly property: string }[],
): string[] {
  if (bug === undefined) return [];
  const violated = new Set(violations.map(({ property }) => property));
  return [...violated].filter((property) => !bug.expectedProperties.includes(property));
}

/** Returns an empty string if all properties are expected. */
export function describeUnexpected(
  { style, width }: Terminal,
  bug: PlantedBug | undefined,
  violations: readonly { readonly property: string }[],
): string {
  const expected = bug?.expectedProperties.join(' or ');
  return unexpectedProperties(bug, violations)
    .map((property) => `Unexpected property ${style.bad(property)}: bug ${bug?.id} is expected to violate ${expected}`)
    .map((text) => wrapped(text, width, '', '  '))
    .join('\n');
}
