/** Tells the user which faults a campaign didn't try, and which assumptions a failure breaks. */
import {
  FAULT_DEFINITIONS,
  MILLISECOND,
  precedesBoot,
  type Counts,
  type Fault,
  type FaultKind,
} from '@barksim/sim-core';
import { DEFAULT_FAULTS } from './default-faults.ts';
import type { FaultPlan } from './fault-plan.ts';
import { explainFutility, isMeaningful, type ProfiledScenario } from './fault-uses.ts';

/** An assumption in words, and the entry in `faults` that declares it. */
interface Assumption {
  readonly words: string;
  readonly option: string;
}

interface DescribedCluster {
  readonly nodes: Parameters<typeof isMeaningful>[1];
  /** The groups that are neither clients nor stubs, whether or not `faults.on` lists them. */
  readonly serverGroups: readonly string[] | undefined;
  /** False if the user can only choose faults with `--faults`. */
  readonly hasFile: boolean;
}

const ORDERED: Assumption = { words: 'messages arrive in order', option: 'orderedMessages: true' };
const WIPED: Assumption = { words: 'a failed first boot ends with a wiped disk', option: 'atomicFirstBoot: true' };
const WRITE_ERRORS = ['file-error', 'disk-full', 'disk-errors'];
/** The bounds that reports suggest: a generous one for NTP, and the one that Spanner assumes for quartz. */
const SUGGESTED = { skewMillis: 250, driftPpm: 200 };

/** `profiled` is undefined if the scenario hasn't had a profiling run. */
export function describeUntried(
  allowed: FaultPlan,
  { nodes, serverGroups = [], hasFile }: DescribedCluster,
  profiled: ProfiledScenario | undefined,
  coverage: Counts,
): string | undefined {
  const wasTried = (kind: string): boolean => `effect/${kind}` in coverage || `call-fault/${kind}` in coverage;
  const wordsByReason = new Map<string, string[]>();
  const add = (reason: string, words: string) => wordsByReason.getOrInsert(reason, []).push(words);
  const limited = `limited by \`faults.${allowed.limitOption}\``;
  for (const { kind, words } of DEFAULT_FAULTS) {
    if (words === undefined || wasTried(kind) || !isMeaningful(kind, nodes)) continue;
    const isVetoed = allowed.limitOption !== undefined && `unfired/${kind}` in coverage;
    add(isVetoed ? limited : explainUntried(kind, allowed, profiled, hasFile), words);
  }
  const spared = serverGroups.filter((group) => allowed.on?.includes(group) === false);
  if (spared.length > 0) add('not in `faults.on`', `crashes of ${spared.join(' or ')}`);
  const hasBrokenDisk = FAULT_DEFINITIONS.some(({ kind, damagesDurable }) => damagesDurable === true && wasTried(kind));
  const usesDisks = (profiled?.profile.diskUsers.length ?? 0) > 0;
  if (usesDisks && !WRITE_ERRORS.some(wasTried)) add(explainIntactWrites(allowed, profiled!, hasFile), 'failed writes');
  if (usesDisks && allowed.hasAtomicFirstBoot) add('excluded in `faults`', 'faults in a first boot');
  if ('fault/vetoed-at-boot' in coverage) add(limited, 'some faults in a first boot');
  if (usesDisks && !hasBrokenDisk) add('opt-in', 'broken disks');
  const parts = [...wordsByReason].map(([reason, words]) => `${words.join(', ')} (${reason})`);
  return parts.length === 0 ? undefined : parts.join('; ');
}

function explainUntried(
  kind: FaultKind,
  allowed: FaultPlan,
  profiled: ProfiledScenario | undefined,
  hasFile: boolean,
): string {
  if (allowed.excludes(kind)) return 'excluded in `faults`';
  if (!hasFile && !allowed.draws(kind)) return 'not in --faults';
  if (!hasFile && kind === 'lost-member') return 'needs a scenario file';
  if (!allowed.draws(kind)) return allowed.isDefault ? "the kit's nodes have no disk" : 'not in `faults`';
  return (profiled && explainFutility(kind, profiled)) ?? 'run more seeds';
}

function explainIntactWrites(allowed: FaultPlan, profiled: ProfiledScenario, hasFile: boolean): string {
  const { groups, ownServers } = profiled.targets;
  const isOwn = profiled.profile.diskUsers.some((group) => groups[group]?.some((id) => ownServers.includes(id)));
  if (!isOwn) return 'they apply to none of your programs';
  const writesNothing = allowed.draws('call-fault') && profiled.profile.calls.every(({ medium }) => medium !== 'file');
  return writesNothing ? 'no node writes anything' : explainUntried('call-fault', allowed, profiled, hasFile);
}

/** Describes each assumption that would rule out a shrunk run, and the line that declares it. */
export function describeAssumptions(
  allowed: FaultPlan,
  faults: readonly Fault[],
  needsReordering: () => boolean,
): string[] {
  if (!allowed.isDrawn) return [];
  const verb = allowed.hasOptions ? 'merge this into your `faults`' : 'declare that';
  const suggest = ({ words, option }: Assumption) => [
    `if your system may assume that ${words}, ${verb}:`,
    `faults: { ${option} }`,
  ];
  const advice = !allowed.namedKinds.includes('reorder') && needsReordering() ? suggest(ORDERED) : [];
  if (faults.some(precedesBoot) && !allowed.fixed.some(precedesBoot)) advice.push(...suggest(WIPED));
  // The user has asked for every fault that the scenario lists.
  if (allowed.namesKinds) return advice;
  for (const { kind, assumption } of DEFAULT_FAULTS) {
    const needed = faults.find((fault) => fault.kind === kind);
    if (assumption === undefined || needed === undefined) continue;
    const limit = findDeclaredLimit(allowed, kind);
    const exclusion = { words: assumption, option: `except: ['${kind}']` };
    if (limit === undefined) advice.push(...suggest(suggestBound(needed) ?? exclusion));
    else advice.push(`the clocks stay within your \`atMost.${limit}\``);
  }
  return advice;
}

function findDeclaredLimit({ clockLimits }: FaultPlan, kind: FaultKind): string | undefined {
  if (kind === 'clock-step' && clockLimits.skewMicros !== undefined) return 'clockSkew';
  return kind === 'clock-drift' && clockLimits.driftPpm !== undefined ? 'clockDriftPpm' : undefined;
}

/** Returns a bound that rules out this fault, if a usual one does. */
function suggestBound(fault: Fault): Assumption | undefined {
  const { skewMillis, driftPpm } = SUGGESTED;
  if (fault.kind === 'clock-step' && Math.abs(fault.stepMicros) > skewMillis * MILLISECOND)
    return { words: 'clock skew is bounded', option: `atMost: { clockSkew: '${skewMillis}ms' }` };
  if (fault.kind === 'clock-drift' && Math.abs(fault.driftPpm) > driftPpm)
    return { words: 'clock drift is bounded', option: `atMost: { clockDriftPpm: ${driftPpm} }` };
  return undefined;
}
