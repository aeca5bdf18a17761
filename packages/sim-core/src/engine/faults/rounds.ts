/**
 * Injects faults in rounds. Each round replaces the previous partition, usually leaving a bare majority working, and
 * may also hit individual nodes. Rounds need no knowledge of the protocol, unlike faults triggered by events such as
 * elections (docs/reference/faults.md).
 */
import type { Survivors } from '../../values/survivors.ts';
import { SeededStreams } from '../../random/seeded-streams.ts';
import type { RandomStream } from '../../random/stream.ts';
import type { AnyFault } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { Micros } from '../../values/time.ts';

/** The fault kinds that `RoundController` can inject. */
export const ROUND_KINDS = ['partition', 'crash', 'kill', 'pause', 'stalled-disk', 'slow-link'] as const;

/** The nodes, fault kinds and time range that `RoundController` may use. */
export interface RoundScope {
  /** The servers to inject faults into. */
  readonly nodes: readonly NodeId[];
  /** The fault kinds that the system is expected to survive. */
  readonly kinds: readonly string[];
  /** Roughly how long the protocol takes to give up on a node. */
  readonly timeoutMicros: Micros;
  /** No round starts before this time. */
  readonly fromMicros: Micros;
  /** All faults end by this time. */
  readonly untilMicros: Micros;
}

/** Configures a run's fault rounds, each of which is a new partition plus optional node faults. Plain JSON. */
export interface Rounds extends RoundScope {
  /** The seed for the run's `RoundStyle`, which decides the mix of faults and what triggers each new round. */
  readonly style: number;
  /** Combined with the run's seed to determine the choices in each round. Default: 0. */
  readonly variant?: number;
  /** The maximum number of rounds. Default: no limit. */
  readonly count?: number;
  /** If set, the first round targets this node and starts at the first event at or after `fromMicros`. */
  readonly firstNode?: NodeId;
  /** Which unsynced writes survive the rounds' power losses. Default: `nothing`. */
  readonly survives?: Survivors;
  /** The scenario's own faults, such as disk damage, which rounds may repeat on the same nodes. */
  readonly repeats?: readonly AnyFault[];
}

/** Weighted choices of which nodes a round cuts off. `it` is the node whose event started the round. */
const SPLITS = { 'it and partners': 6, partners: 2, it: 2, partner: 1, random: 2, nobody: 1, same: 1, 'it briefly': 2 };
/** Weighted choices of the fault that a round injects in addition to its partition. */
const HITS = { restart: 5, repeat: 4, delay: 2, stall: 1, pause: 1 };
/**
 * Weighted choices of which nodes a round's extra faults hit. `overlap` is a node in both the old and the new majority.
 */
const VICTIMS = { it: 3, overlap: 2, partner: 1, all: 1, any: 1 };

export type Split = keyof typeof SPLITS;
export type Hit = keyof typeof HITS;
export type Victims = keyof typeof VICTIMS;

/** The per-run random settings for fault rounds. Repeating an item in a list makes it more likely to be picked. */
export interface RoundStyle {
  readonly splits: readonly Split[];
  readonly hits: readonly Hit[];
  readonly victims: readonly Victims[];
  readonly hitPpm: number;
  /** The probability that a partition delivers its messages late, instead of losing them. */
  readonly holdPpm: number;
  /** The probability that a restart keeps unsynced writes. */
  readonly killPpm: number;
  /** A round ends after at most `maxReplies` replies to clients, or after roughly `timeouts` timeout periods. */
  readonly maxReplies: number;
  readonly timeouts: number;
  /**
   * The probabilities of starting the next round early: when a server sends a rare message (`rarePpm`), violates an
   * invariant (`rulePpm`), or sends a message while it has unsynced writes (`unsyncedPpm`).
   */
  readonly rarePpm: number;
  readonly rulePpm: number;
  readonly unsyncedPpm: number;
  /** Extra latency for client requests, as a fraction of `timeoutMicros`. It cuts traffic, which makes runs cheaper. */
  readonly requestDelay: number;
  /**
   * Whether the run favors the named message type or event as a trigger for new rounds. Many bugs only appear if faults
   * hit the same step of a protocol repeatedly.
   */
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
    isFavorite: (name) => streams.fromOriginalSeed(name).chance(favoritePpm),
  };
}

/** Returns a weighted list of names, randomly dropping some and boosting others. */
function drawWeights<Name extends string>(random: RandomStream, weights: Record<Name, number>): Name[] {
  const names = Object.keys(weights) as Name[];
  const drawn = names.flatMap((name) => new Array<Name>(weights[name] * random.pick([0, 0, 1, 1, 4])).fill(name));
  return drawn.length > 0 ? drawn : names;
}
