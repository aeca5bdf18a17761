/**
 * Draws scripted outage sequences for a cluster of real servers. Each outage takes down the members that are most up to
 * date after the previous one. Random faults rarely do that, and real servers are too slow for us to try many seeds.
 */
import {
  shuffled,
  type Fault,
  type Micros,
  type NodeId,
  type RandomStream,
  type RandomStreams,
} from '@barksim/sim-core';
import { drawShare } from './draw-triggers.ts';

export const OUTAGE_KINDS = ['crash', 'kill', 'partition', 'pause'] as const;

type OutageKind = (typeof OUTAGE_KINDS)[number];

export interface OutageOptions {
  readonly members: readonly NodeId[];
  /** The nodes that faults may target. */
  readonly servers: readonly NodeId[];
  readonly kinds: readonly OutageKind[];
  readonly timeoutMicros: Micros;
  readonly endMicros: Micros;
}

interface Outage {
  readonly nodes: readonly NodeId[];
  /** The preferred kind. Another is substituted if the scenario doesn't allow it. */
  readonly kind: OutageKind;
  readonly at: Micros;
  readonly until: Micros;
}

interface Drawing {
  readonly random: RandomStream;
  /** The members, split at random into two or more minorities. */
  readonly minorities: readonly NodeId[][];
  /** Returns a duration between `least` and `most` election timeouts. */
  readonly drawMicros: (least: number, most: number) => Micros;
}

/** How many election timeouts a majority needs to elect a leader and serve a few requests. */
const TAKEOVER = [2, 4] as const;

const CHAINS = [returnStaleMembersFirst, cutOffEachMinority, restartEveryone];

/**
 * Fills the run with outage sequences from `CHAINS`. The first is chosen round-robin by `turn`, the number of earlier
 * runs of this type, and the rest at random.
 */
export function drawOutageChains(random: RandomStream, turn: number, options: OutageOptions): Fault[] {
  const { members, kinds, timeoutMicros, endMicros } = options;
  if (kinds.length === 0) return [];
  const drawMicros = (least: number, most: number): Micros => 1 + drawShare({ random, timeoutMicros }, least, most);
  const outages: Outage[] = [];
  let drawChain = CHAINS[turn % CHAINS.length]!;
  let at = drawMicros(0.25, 1);
  while (at < endMicros) {
    outages.push(...drawChain({ random, minorities: drawMinorities(random, members), drawMicros }, at));
    at = Math.max(...outages.map(({ until }) => until)) + drawMicros(1.5, 3);
    drawChain = random.pick(CHAINS);
  }
  return outages.flatMap((outage) => toFault(random, outage, options) ?? []);
}

/**
 * A minority misses some writes, and returns just as the other members crash. It is already asking for votes when they
 * restart.
 */
function returnStaleMembersFirst({ random, minorities, drawMicros }: Drawing, at: Micros): Outage[] {
  const [stale, early, ...late] = minorities;
  const swapMicros = at + drawMicros(...TAKEOVER);
  const quorumMicros = swapMicros + drawMicros(0.5, 2);
  return [
    { nodes: stale!, kind: random.pick(['crash', 'partition']), at, until: swapMicros },
    { nodes: early!, kind: 'crash', at: swapMicros - 1, until: quorumMicros },
    { nodes: late.flat(), kind: 'crash', at: swapMicros - 1, until: quorumMicros + drawMicros(0, 3) },
  ];
}

/**
 * Cuts off each minority in turn. One of them includes the leader, which keeps receiving requests while it's replaced.
 */
function cutOffEachMinority({ random, minorities, drawMicros }: Drawing, startMicros: Micros): Outage[] {
  let nextMicros = startMicros;
  return minorities.map((nodes) => {
    const at = nextMicros;
    const until = at + drawMicros(...TAKEOVER);
    nextMicros = until + random.pick([1, drawMicros(0, 2)]);
    return { nodes, kind: random.chance(850_000) ? 'partition' : 'pause', at, until };
  });
}

/** Restarts all members, so that requests arrive before they know which entries on their disks are committed. */
function restartEveryone({ minorities, drawMicros }: Drawing, at: Micros): Outage[] {
  return minorities.map((nodes) => ({ nodes, kind: 'crash', at, until: at + drawMicros(0, 1) }));
}

function drawMinorities(random: RandomStream, members: readonly NodeId[]): NodeId[][] {
  const size = Math.max(1, (members.length - 1) >> 1);
  const left = shuffled(random, members);
  return Array.from({ length: Math.ceil(members.length / size) }, () => left.splice(0, size));
}

/** Converts an outage to a fault that the scenario allows. Clients can reach both sides of a partition. */
function toFault(random: RandomStream, outage: Outage, options: OutageOptions): Fault | undefined {
  const { members, servers, kinds, endMicros } = options;
  const nodes = outage.nodes.filter((node) => servers.includes(node));
  const times = { at: outage.at, until: Math.min(outage.until, endMicros) };
  if (nodes.length === 0 || times.until <= times.at) return undefined;
  const wanted = outage.kind === 'crash' && !kinds.includes('crash') ? 'kill' : outage.kind;
  const kind = kinds.includes(wanted) ? wanted : random.pick(kinds);
  if (kind !== 'partition') return { kind, nodes, ...times };
  return { kind, groups: [nodes, members.filter((node) => !nodes.includes(node))], ...times };
}

/** Fills the run with unrelated outages, each of up to half the members. For clusters whose timeouts are unknown. */
export function drawMinorityOutages(
  streams: RandomStreams,
  { members, kinds, endMicros }: Pick<OutageOptions, 'members' | 'kinds' | 'endMicros'>,
): Fault[] {
  if (kinds.length === 0) return [];
  const random = streams.stream('outages');
  const longestMicros = Math.ceil(endMicros / random.pick([2, 4, 8]));
  const drawGap = (): Micros => random.int(0, Math.floor(longestMicros / 2));
  const faults: Fault[] = [];
  for (let at = drawGap(); at < endMicros;) {
    const others = shuffled(random, members);
    const nodes = others.splice(0, random.int(1, Math.max(1, members.length >> 1)));
    const kind = random.pick(kinds);
    const until = Math.min(at + random.int(1, longestMicros), endMicros);
    faults.push(kind === 'partition' ? { kind, groups: [nodes, others], at, until } : { kind, nodes, at, until });
    at = until + drawGap();
  }
  return faults;
}
