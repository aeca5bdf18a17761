/**
 * Faults in rounds. Each round replaces the last one's partition, mostly so that a bare majority keeps working, and may
 * also hit some nodes. Unlike triggers, rounds need to know nothing about the protocol (docs/reference/faults.md).
 */
import { SeededStreams } from '../../random/seeded-streams.ts';
import type { RandomStream } from '../../random/stream.ts';
import type { AnyFault } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { Micros } from '../../values/time.ts';

/** The kinds of faults that rounds start by themselves. */
export const ROUND_KINDS = ['partition', 'crash', 'kill', 'pause', 'stalled-disk', 'slow-link'] as const;

/** The nodes, kinds of faults and times that rounds may use. */
export interface RoundScope {
  /** The servers, which get the faults. */
  readonly nodes: readonly NodeId[];
  /** The kinds of faults that the system survives. */
  readonly kinds: readonly string[];
  /** Roughly how long the protocol takes to give up on a node. */
  readonly timeoutMicros: Micros;
  /** No round starts before this time. */
  readonly fromMicros: Micros;
  /** All faults end by this time. */
  readonly untilMicros: Micros;
}

/** The rounds of one run. Plain JSON. */
export interface Rounds extends RoundScope {
  /** The seed of the run's preferences, such as which faults it uses and what ends a round. */
  readonly style: number;
  /** The seed of the choices in each round, together with the run's seed. Default: 0. */
  readonly variant?: number;
  /** The maximum number of rounds. Default: no limit. */
  readonly count?: number;
  /** Starts a round at the first event from `fromMicros` on, targeting this node. Default: it waits like the others. */
  readonly firstNode?: NodeId;
  /** The scenario's own faults, such as damage to a disk, which rounds may repeat. They keep their nodes. */
  readonly repeats?: readonly AnyFault[];
}

/** Whom a round cuts off, by weight. `it` is the node whose event has started the round. */
const SPLITS = { 'it and partners': 6, partners: 2, it: 2, partner: 1, random: 2, nobody: 1, same: 1, 'it briefly': 2 };
/** The further faults that hit some nodes, with their weights. */
const HITS = { restart: 5, repeat: 4, delay: 2, stall: 1, pause: 1 };
/** The nodes that get hit. `overlap` is a node in both the last majority and the next one. */
const VICTIMS = { it: 3, overlap: 2, partner: 1, all: 1, any: 1 };

export type Split = keyof typeof SPLITS;
export type Hit = keyof typeof HITS;
export type Victims = keyof typeof VICTIMS;

/** As in a swarm, each run has its own preferences. The lists repeat an item to give it more weight. */
export interface RoundStyle {
  readonly splits: readonly Split[];
  readonly hits: readonly Hit[];
  readonly victims: readonly Victims[];
  readonly hitPpm: number;
  /** The probability that a partition delivers its messages late, instead of losing them. */
  readonly holdPpm: number;
  /** The probability that a restart keeps unsynced writes. */
  readonly killPpm: number;
  /** A round ends after at most this many replies to clients, or after about this many timeouts. */
  readonly maxReplies: number;
  readonly timeouts: number;
  /** The probabilities that a round ends sooner: at a rare message, a broken rule, or a send during a sync. */
  readonly rarePpm: number;
  readonly rulePpm: number;
  readonly unsyncedPpm: number;
  /** Delays requests by this many timeouts. With fewer operations, a run has more rounds for the same cost. */
  readonly requestDelay: number;
  /** Whether rounds usually end at this rare message or named moment. Many bugs need the same one several times. */
  isFavorite(name: string): boolean;
}

export function drawRoundStyle(seed: number): RoundStyle {
  const streams = new SeededStreams(`rounds/${seed}`);
  const random = streams.stream('style');
  const favoritePpm = random.pick([0, 100_000, 200_000]);
  return {
    splits: drawWeights(random, SPLITS),
    hits: drawWeights(random, HITS),
    victims: drawWeights(random, VICTIMS),
    hitPpm: random.pick([0, 300_000, 600_000, 900_000]),
    holdPpm: random.pick([0, 0, 500_000, 1_000_000]),
    killPpm: random.pick([0, 500_000]),
    maxReplies: random.pick([1, 2, 4, 4, 12]),
    timeouts: random.pick([1.5, 3, 3, 5]),
    rarePpm: random.pick([0, 0, 30_000, 100_000]),
    rulePpm: random.pick([0, 300_000, 800_000]),
    unsyncedPpm: random.pick([0, 0, 30_000, 300_000]),
    requestDelay: random.pick([0, 0.1, 0.25]),
    isFavorite: (name) => streams.fromItsStart(name).chance(favoritePpm),
  };
}

/** Leaves some names out, and favors others. */
function drawWeights<Name extends string>(random: RandomStream, weights: Record<Name, number>): Name[] {
  const names = Object.keys(weights) as Name[];
  const drawn = names.flatMap((name) => new Array<Name>(weights[name] * random.pick([0, 0, 1, 1, 4])).fill(name));
  return drawn.length > 0 ? drawn : names;
}
