/** The obligations of faults: each named kind and each written fault has an effect, and each role is found. */
import {
  formatMicros,
  namesOfWritten,
  PLAYED_ROLE,
  UNPLAYED_ROLE,
  type Counts,
  type DeclaredFaults,
  type Fault,
  type Obligation,
  type RunReport,
} from '@barksim/sim-core';

const rule = 'faults/take-effect';
const WHY_UNFIRED = 'Check its time, its role, and the limits in `atMost`.';

/** Returns the outcomes of the written faults of a run as coverage, such as `faults[0]/idle`. */
export function coverageOfWritten({ faultOutcomes }: RunReport): Counts {
  return Object.fromEntries(faultOutcomes.map((outcome, position) => [`faults[${position}]/${outcome}`, 1]));
}

/** `coverage` is that of a whole campaign, with `coverageOfWritten`. `drawn` has the kinds that its plans had. */
export function faultObligations(declared: DeclaredFaults, coverage: Counts, drawn: readonly string[]): Obligation[] {
  const { isDrawn, kinds, written, roles } = declared;
  const names = namesOfWritten(written);
  const leavesKinds = kinds.length === 0 && (isDrawn || (written.length === 0 && drawn.length > 0));
  return [
    ...written.map((fault, position): Obligation => ({
      rule,
      subject: names[position],
      missing: describeWritten(fault, position, coverage),
    })),
    ...kinds.map((kind) => obligationOfKind(kind, coverage, drawn)),
    ...(leavesKinds ? [obligationOfAny(coverage, drawn)] : []),
    // A scenario that chooses all its faults need not use each role.
    ...roles
      .filter((role) => isDrawn || UNPLAYED_ROLE + role in coverage)
      .map((role) => obligationOfRole(role, coverage)),
  ];
}

/** Returns undefined if the fault had an effect. Every seed has it, so further ones would hardly help. */
function describeWritten(fault: Fault, position: number, coverage: Counts): string | undefined {
  const has = (outcome: RunReport['faultOutcomes'][number]): boolean => `faults[${position}]/${outcome}` in coverage;
  const name = `The fault '${fault.kind}' at ${formatMicros(fault.at)}`;
  const advice =
    fault.kind === 'call-fault' && fault.call !== undefined
      ? `Its nodes did not make the call '${fault.call}' often enough in that time, or the action does not suit the call.`
      : 'Give it a time at which its nodes are at work.';
  const missing = has('idle')
    ? `${name} had no effect in any seed. ${advice}`
    : `${name} never started. ${WHY_UNFIRED}`;
  return has('effective') ? undefined : missing;
}

function obligationOfKind(kind: string, coverage: Counts, drawn: readonly string[]): Obligation {
  const missing =
    `fault/${kind}` in coverage
      ? `No fault '${kind}' had an effect. Run more seeds, or choose faults that affect what the nodes do.`
      : drawn.includes(kind)
        ? `No fault '${kind}' has started. Run more seeds, and check its roles and the limits in \`atMost\`.`
        : `No seed had the fault '${kind}'. Run more seeds, and check that a node in \`faults.on\` can have it.`;
  return {
    rule,
    subject: kind,
    missing: `effect/${kind}` in coverage ? undefined : missing,
    pending: `the fault ${kind}`,
  };
}

function obligationOfAny(coverage: Counts, drawn: readonly string[]): Obligation {
  const kinds = drawn.join(', ');
  const missing = drawn.some((kind) => `fault/${kind}` in coverage)
    ? `No fault had any effect (${kinds}). Run more seeds, or choose faults that affect what the nodes do.`
    : drawn.length > 0
      ? `No fault has started (${kinds}). ${WHY_UNFIRED}`
      : 'No seed had a fault. Run more seeds.';
  const isMet = drawn.some((kind) => `effect/${kind}` in coverage);
  return { rule, missing: isMet ? undefined : missing, pending: 'a fault with an effect' };
}

function obligationOfRole(role: string, coverage: Counts): Obligation {
  const missing =
    UNPLAYED_ROLE + role in coverage
      ? `No node had the role '${role}' when a fault looked for it. Run more seeds, and check its function in \`faults.roles\`.`
      : `No fault has targeted the role '${role}'. Run more seeds.`;
  return {
    rule,
    subject: role,
    missing: PLAYED_ROLE + role in coverage ? undefined : missing,
    pending: `the role ${role}`,
  };
}
