/**
 * Draws runs in which replicated servers lose one member after the other, so that another member takes over. A swarm
 * seldom does that: most of its faults end before the others notice, or leave no majority.
 *
 * The leader is not known, so the members take turns.
 */
import { SECOND, shuffled, type Fault, type Micros, type NodeId, type RandomStream } from '@barksim/sim-core';
import type { FaultTargets } from './fault-targets.ts';

/** A partition counts twice: with and without the clients. */
export const FAILOVER_KINDS = ['partition', 'partition', 'crash', 'pause'] as const;

type FailoverKind = (typeof FAILOVER_KINDS)[number];

/** The least time for one member: its outage, and the time before it in which the servers recover. */
const MIN_SLOT_MICROS: Micros = 5 * SECOND;
const MAX_OUTAGES = 3;
const OUTAGE_PERCENT = { least: 70, most: 85 };
/** A leader that keeps its clients may go on serving them beside the next one. */
const KEEPS_CLIENTS_PPM = 750_000;
/** It then has data that no other member has. A manager that still reaches it acts only if it fails too. */
const THEN_CRASHES_PPM = 400_000;

/** Returns the time that the faults of such a run need. A single outage then lasts twice as long as each timeout. */
export function failoverMicrosFor(timeouts: readonly Micros[] = [MIN_SLOT_MICROS]): Micros {
  return Math.max(MIN_SLOT_MICROS, MAX_OUTAGES * Math.max(0, ...timeouts));
}

/**
 * `turn` counts these runs, and chooses the first member. `kinds` is not empty, and neither is `targets.replicated`.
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

/** May crash a member for the second half of a partition in which it keeps its clients. */
function drawLateCrash(random: RandomStream, outage: Fault): Fault[] {
  if (outage.kind !== 'partition' || outage.othersJoin !== undefined || !random.chance(THEN_CRASHES_PPM)) return [];
  const until = outage.until!;
  return [{ kind: 'crash', nodes: outage.groups[0]!, at: Math.floor((outage.at + until) / 2), until }];
}
