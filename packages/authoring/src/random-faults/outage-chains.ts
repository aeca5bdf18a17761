/**
 * Draws chains of outages for a cluster of black boxes. In a chain, each outage takes away the members that know most
 * about the one before. A campaign affords only a few such runs, so it cannot wait for rounds to do that by chance.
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
  /** The nodes that may get faults. */
  readonly servers: readonly NodeId[];
  readonly kinds: readonly OutageKind[];
  readonly timeoutMicros: Micros;
  readonly endMicros: Micros;
}

interface Outage {
  readonly nodes: readonly NodeId[];
  /** If the scenario doesn't draw this kind, it gets another one. */
  readonly kind: OutageKind;
  readonly at: Micros;
  readonly until: Micros;
}

interface Drawing {
  readonly random: RandomStream;
  /** The members, in random groups that each leave a majority. There are at least two. */
  readonly minorities: readonly NodeId[][];
  /** Returns a time of `least` to `most` election timeouts. */
  readonly drawMicros: (least: number, most: number) => Micros;
}

/** In this many timeouts, a majority elects a leader and serves some requests. */
const TAKEOVER = [2, 4] as const;

const CHAINS = [returnStaleMembersFirst, cutOffEachMinority, restartEveryone];

/** Fills the run with chains. `turn` counts these runs, and chooses the first chain. */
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

/** A minority misses writes. Then the others stop, and it asks for votes as they return. */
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

/** One of them has the leader. It still gets requests while the others replace it, and then it returns. */
function cutOffEachMinority({ random, minorities, drawMicros }: Drawing, startMicros: Micros): Outage[] {
  let nextMicros = startMicros;
  return minorities.map((nodes) => {
    const at = nextMicros;
    const until = at + drawMicros(...TAKEOVER);
    nextMicros = until + random.pick([1, drawMicros(0, 2)]);
    return { nodes, kind: random.chance(850_000) ? 'partition' : 'pause', at, until };
  });
}

/** Requests then meet members that have only their disks, and don't know yet what is committed. */
function restartEveryone({ minorities, drawMicros }: Drawing, at: Micros): Outage[] {
  return minorities.map((nodes) => ({ nodes, kind: 'crash', at, until: at + drawMicros(0, 1) }));
}

function drawMinorities(random: RandomStream, members: readonly NodeId[]): NodeId[][] {
  const size = Math.max(1, (members.length - 1) >> 1);
  const left = shuffled(random, members);
  return Array.from({ length: Math.ceil(members.length / size) }, () => left.splice(0, size));
}

/** Clients reach both sides of a partition. */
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
