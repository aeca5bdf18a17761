/**
 * Draws runs in which a replicated server loses one member after another, forcing failovers. Random faults rarely
 * achieve that, because most of them either end before anyone notices or leave no majority.
 *
 * barksim doesn't know which member is the leader, so it targets each in turn.
 */
import { SECOND, shuffled, type Fault, type Micros, type NodeId, type RandomStream } from '@barksim/sim-core';
import type { FaultTargets } from './fault-targets.ts';

/** The faults that force a failover. `partition` appears twice, since it may or may not cut off clients too. */
export const FAILOVER_KINDS = ['partition', 'partition', 'crash', 'pause'] as const;

type FailoverKind = (typeof FAILOVER_KINDS)[number];

/** Members fail in turn. Each turn lasts at least this long: first the cluster recovers, then the member fails. */
const MIN_SLOT_MICROS: Micros = 5 * SECOND;
const MAX_OUTAGES = 3;
const OUTAGE_PERCENT = { least: 70, most: 85 };
/** Probability that clients can still reach a partitioned member, which may then serve them as a stale leader. */
const KEEPS_CLIENTS_PPM = 750_000;
/** Probability that a partitioned member also crashes, which forces a failover while it holds unreplicated data. */
const THEN_CRASHES_PPM = 400_000;

/** Returns how much time to set aside for faults, so that an outage can last twice as long as the longest timeout. */
export function failoverMicrosFor(timeouts: readonly Micros[] = [MIN_SLOT_MICROS]): Micros {
  return Math.max(MIN_SLOT_MICROS, MAX_OUTAGES * Math.max(0, ...timeouts));
}

/**
 * Draws a failover run's faults. `turn` is the number of earlier failover runs, and selects the first member to fail.
 * `kinds` and `replicated` must not be empty.
 */
export function drawFailovers(
  random: RandomStream,
  turn: number,
  kinds: readonly FailoverKind[],
  { replicated = [], servers, endMicros }: FaultTargets,
): Fault[] {
  const candidates = replicated.flat().filter((node) => servers.includes(node));
  const first = candidates[turn % candidates.length]!;
  const members = replicated.find((each) => each.includes(first))!;
  const later = candidates.filter((node) => node !== first && members.includes(node));
  const mostOutages = Math.max(1, Math.min(MAX_OUTAGES, Math.floor(endMicros / MIN_SLOT_MICROS)));
  const victims = [first, ...shuffled(random, later)].slice(0, random.int(1, mostOutages));
  const slotMicros = Math.floor(endMicros / victims.length);
  const outages = victims.map((victim, position): Fault => {
    const until = (position + 1) * slotMicros;
    const at = until - Math.floor((slotMicros * random.int(OUTAGE_PERCENT.least, OUTAGE_PERCENT.most)) / 100);
    const kind = random.pick(kinds);
    if (kind !== 'partition') return { kind, nodes: [victim], at, until };
    const groups: NodeId[][] = [[victim], members.filter((node) => node !== victim)];
    return { kind, groups, ...(!random.chance(KEEPS_CLIENTS_PPM) && { othersJoin: 1 }), at, until };
  });
  return kinds.includes('crash') ? outages.flatMap((outage) => [outage, ...drawLateCrash(random, outage)]) : outages;
}

/** Sometimes crashes a member for the second half of a partition during which clients can still reach it. */
function drawLateCrash(random: RandomStream, outage: Fault): Fault[] {
  if (outage.kind !== 'partition' || outage.othersJoin !== undefined || !random.chance(THEN_CRASHES_PPM)) return [];
  const until = outage.until!;
  return [{ kind: 'crash', nodes: outage.groups[0]!, at: Math.floor((outage.at + until) / 2), until }];
}
