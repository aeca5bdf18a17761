/** Picks the situations of a run from a table that a protocol declares. */
import type { Fault, RandomStream, RandomStreams } from '@barksim/sim-core';

/** Faults that together cause something that independent faults rarely do. */
export interface Situation<Cluster> {
  /** Its random stream is `faults/<name>`, so adding a situation doesn't change the others. */
  readonly name: string;
  /** Probability that a run has the situation, in parts per million. */
  readonly ppm: number;
  /** Maximum number of times that it occurs in a run. Default: once. */
  readonly most?: number;
  /** Whether it needs a cluster that works. Its runs have no other situation. Default: false. */
  readonly isAlone?: boolean;
  /** Whether a cluster can have it. Default: any cluster can. */
  readonly suits?: (cluster: Cluster) => boolean;
  readonly draw: (random: RandomStream, cluster: Cluster) => Fault[];
}

/**
 * Picks the situations of a run, and returns the faults of each. It passes `cluster` on to their functions.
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
 * Picks at most one special run from a table. Entries are tried in order, each with its probability in `ppm`.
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
