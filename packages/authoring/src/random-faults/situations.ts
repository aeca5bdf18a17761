/** Picks scripted fault combinations and special run configurations from a protocol's tables. */
import type { Fault, RandomStream, RandomStreams } from '@barksim/sim-core';

/** A scripted combination of faults that would rarely occur by chance. */
export interface Situation<Cluster> {
  /** Names the random stream, `faults/<name>`, so that adding a situation doesn't change the others. */
  readonly name: string;
  /** Probability that a run includes the situation, in parts per million. */
  readonly ppm: number;
  /** The maximum number of occurrences per run. Default: 1. */
  readonly most?: number;
  /** Whether to leave out all other situations, because this one needs a healthy cluster. Default: false. */
  readonly isAlone?: boolean;
  /** Whether the situation applies to this cluster. Default: it always does. */
  readonly suits?: (cluster: Cluster) => boolean;
  readonly draw: (random: RandomStream, cluster: Cluster) => Fault[];
}

/**
 * Picks a run's situations (scripted fault combinations), and returns one list of faults per occurrence. `cluster` is
 * passed to `suits` and `draw`.
 *
 * @example
 * import { SECOND } from 'barksim';
 * import { pickSituations, type RandomStreams, type Situation } from 'barksim/protocols';
 *
 * const lostServer: Situation<number[]> = {
 *   name: 'lost-server',
 *   ppm: 100_000,
 *   draw: (random, servers) => [{ kind: 'crash', nodes: [random.pick(servers)], at: SECOND }],
 * };
 * const draw = (streams: RandomStreams) => pickSituations(streams, [lostServer], [0, 1, 2]).flat();
 */
export function pickSituations<Cluster>(
  streams: RandomStreams,
  situations: readonly Situation<Cluster>[],
  cluster: Cluster,
): Fault[][] {
  const picked: Fault[][] = [];
  for (const { name, ppm, most, isAlone, suits, draw } of situations) {
    if (suits?.(cluster) === false) continue;
    const random = streams.stream(`faults/${name}`);
    if (!random.chance(ppm)) continue;
    const count = most === undefined ? 1 : random.int(1, most);
    const occurrences = Array.from({ length: count }, () => draw(random, cluster));
    if (isAlone === true) return occurrences;
    picked.push(...occurrences);
  }
  return picked;
}

/**
 * Picks at most one entry from a table of special run configurations. Entries are tried in order, each with its
 * probability in `ppm`.
 *
 * @example
 * import type { RandomStream } from 'barksim';
 * import { pickSpecialRun } from 'barksim/protocols';
 *
 * const countClients = (random: RandomStream) => pickSpecialRun(random, [{ ppm: 100_000, clients: 20 }])?.clients ?? 3;
 */
export function pickSpecialRun<Run extends { readonly ppm: number }>(
  random: RandomStream,
  runs: readonly Run[],
): Run | undefined {
  return runs.find(({ ppm }) => random.chance(ppm));
}
