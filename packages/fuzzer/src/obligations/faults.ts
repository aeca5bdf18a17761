/** Requires every listed fault kind and handwritten fault to have an effect, and every role to match a node. */
import {
  findFaultDefinition,
  formatMicros,
  namesOfWritten,
  PLAYED_ROLE,
  UNPLAYED_ROLE,
  type ConfiguredBy,
  type Counts,
  type DeclaredFaults,
  type Fault,
  type Obligation,
  type RunReport,
} from '@barksim/sim-core';

const rule = 'faults/take-effect';
const WHY_UNFIRED = 'Check the start time, the target nodes, and the limits in `atMost`.';
const COMMAND_LINE_ADVICE = {
  options: 'Run more seeds, or use --faults to choose faults that affect what the nodes do.',
  preset: 'Run more seeds.',
};

/** Converts the outcomes of a run's handwritten faults to coverage entries, such as `faults[0]/idle`. */
export function coverageOfWritten({ faultOutcomes }: RunReport): Counts {
  return Object.fromEntries(faultOutcomes.map((outcome, position) => [`faults[${position}]/${outcome}`, 1]));
}

/**
 * Requires each declared fault to have had an effect, according to the whole campaign's `coverage`. `drawn` lists the
 * fault kinds that appeared in any plan.
 */
export function faultObligations(
  declared: DeclaredFaults,
  coverage: Counts,
  drawn: readonly string[],
  configuredBy: ConfiguredBy = 'file',
): Obligation[] {
  const { isDrawn, kinds, written, roles } = declared;
  const names = namesOfWritten(written);
  const leavesKinds = kinds.length === 0 && (isDrawn || (written.length === 0 && drawn.length > 0));
  const anyFault: Obligation = {
    rule,
    missing: describeAny(coverage, drawn, configuredBy),
    pending: 'a fault that takes effect',
  };
  return [
    ...written.map((fault, position): Obligation => ({
      rule,
      subject: names[position],
      missing: describeWritten(fault, position, names[position]!, coverage),
    })),
    ...kinds.map((kind): Obligation => ({
      rule,
      subject: kind,
      missing: describeKind(kind, coverage, drawn, configuredBy),
      pending: `the fault ${kind}`,
    })),
    ...(leavesKinds ? [anyFault] : []),
    // A scenario that picks all of its own faults doesn't have to use every role.
    ...roles
      .filter((role) => isDrawn || UNPLAYED_ROLE + role in coverage)
      .map((role) => obligationOfRole(role, coverage)),
  ];
}

/** Explains why a handwritten fault had no effect, or returns undefined if it had one. */
function describeWritten(fault: Fault, position: number, subject: string, coverage: Counts): string | undefined {
  const has = (outcome: RunReport['faultOutcomes'][number]): boolean => `faults[${position}]/${outcome}` in coverage;
  if (has('effective')) return undefined;
  const name = `The fault '${fault.kind}' at ${formatMicros(fault.at)}`;
  if (!has('idle')) return `${name} never started. ${WHY_UNFIRED}`;
  // The call isn't quoted, because it may contain a credential that only a run can redact.
  const advice =
    fault.kind === 'call-fault' && fault.call !== undefined
      ? `Its nodes did not make the call that ${subject} targets often enough while the fault was active, ` +
        'or its action does not apply to that call. For a call in the first boot, add `fromBoot: true`.'
      : 'Schedule it for a time when its nodes are busy.';
  return `${name} had no effect in any seed. ${advice}`;
}

function describeKind(
  kind: string,
  coverage: Counts,
  drawn: readonly string[],
  configuredBy: ConfiguredBy,
): string | undefined {
  if (`effect/${kind}` in coverage) return undefined;
  if (configuredBy !== 'file') return `No '${kind}' fault had an effect. ${COMMAND_LINE_ADVICE[configuredBy]}`;
  if (`fault/${kind}` in coverage)
    return `No '${kind}' fault had an effect. Run more seeds, or choose faults that affect what the nodes do.`;
  if (drawn.includes(kind) && findFaultDefinition(kind)?.damagesDurable === true)
    return (
      `No '${kind}' fault started. Check \`faults.atMost.damaged\`, or run more seeds. Its default is a minority of ` +
      'the servers, which is 0 if you have only one or two.'
    );
  if (drawn.includes(kind))
    return `No '${kind}' fault started. Run more seeds, and check its target nodes and the limits in \`atMost\`.`;
  return `No seed injected a '${kind}' fault. Run more seeds, and check that it applies to a node in \`faults.on\`.`;
}

function describeAny(coverage: Counts, drawn: readonly string[], configuredBy: ConfiguredBy): string | undefined {
  if (drawn.length === 0) return 'No seed injected a fault. Run more seeds.';
  if (drawn.some((kind) => `effect/${kind}` in coverage)) return undefined;
  const kinds = drawn.join(', ');
  if (configuredBy !== 'file') return `No fault had any effect (${kinds}). ${COMMAND_LINE_ADVICE[configuredBy]}`;
  if (drawn.some((kind) => `fault/${kind}` in coverage))
    return `No fault had any effect (${kinds}). Run more seeds, or choose faults that affect what the nodes do.`;
  return `No fault started (${kinds}). ${WHY_UNFIRED}`;
}

function obligationOfRole(role: string, coverage: Counts): Obligation {
  const missing =
    UNPLAYED_ROLE + role in coverage
      ? `No node had the role '${role}' when a fault targeted it. ` +
        "Run more seeds, and check the role's function in `faults.roles`."
      : `No fault targeted the role '${role}'. Run more seeds.`;
  return {
    rule,
    subject: role,
    missing: PLAYED_ROLE + role in coverage ? undefined : missing,
    pending: `the role ${role}`,
  };
}
