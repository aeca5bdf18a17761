/** Searches for a protocol bug through the CLI, as a user would. */
import { fuzz, seedRange, type FuzzResult } from '../fuzz-command.ts';
import { withTemporaryFolder } from '../project-copy.ts';
import { plant, type Variant } from './catalog.ts';

/** The size of each search's seed range. The first half runs with all checks, and the second with `--only-harm`. */
export const SEEDS_PER_SEARCH = 1_000_000;

export interface Find {
  readonly property: string;
  /** The seed or search step that found the violation. */
  readonly origin: string;
  /** The total CPU time that the search had used when it found the violation. */
  readonly processorSeconds: number;
}

export interface Search {
  violation?: Find;
  harm?: Find;
  /** The error that ended the search early. */
  problem?: string;
}

/** Runs `fuzz` in a fresh copy of the project, with no saved failures. Throws if the command reports an error. */
export function fuzzVariant(
  checkout: string,
  variant: Variant,
  options: readonly string[],
  limitSeconds = Infinity,
): Promise<FuzzResult> {
  return withTemporaryFolder(async (cwd) => {
    plant(variant, cwd, checkout);
    return fuzz([variant.protocol.scenario, ...options, '--workers=1'], { cwd, checkout, limitSeconds });
  });
}

/** Fuzzes a planted bug until it causes a user-visible failure or the CPU budget runs out. */
export async function search(
  checkout: string,
  bug: Variant,
  firstSeed: number,
  budgetSeconds: number,
): Promise<Search> {
  const half = SEEDS_PER_SEARCH / 2;
  const result: Search = {};
  let processorSeconds = 0;
  const shouldContinue = (): boolean => result.harm === undefined && processorSeconds < budgetSeconds;

  /** Runs one command and records its findings. Returns the failing seed, or NaN if no numeric seed failed. */
  async function step(...options: string[]): Promise<number> {
    const campaign = await fuzzVariant(checkout, bug, [...options, '--bail'], budgetSeconds - processorSeconds);
    processorSeconds += campaign.processorSeconds;
    for (const { seed, property, harm } of campaign.failures) {
      const origin = options.includes('--only-harm') ? `seed ${seed} with --only-harm` : `seed ${seed}`;
      result.violation ??= { property, origin, processorSeconds };
      if (harm !== null) result.harm ??= { property, origin, processorSeconds };
    }
    const found = campaign.harmSearch?.found;
    if (found?.harm) result.harm ??= { property: found.property, origin: 'after the broken rule', processorSeconds };
    return Number(campaign.failures[0]?.seed);
  }

  try {
    const failing = await step(seedRange(firstSeed, half), '--no-shrink');
    if (shouldContinue()) await step(seedRange(Number.isNaN(failing) ? firstSeed : failing, 1));
    // An exception in a handler also ends a campaign with --only-harm, but doesn't count as harm.
    let next = firstSeed + half;
    while (shouldContinue() && !Number.isNaN(next))
      next = 1 + (await step(seedRange(next, half), '--only-harm', '--no-shrink'));
  } catch (error) {
    result.problem = (error as Error).message;
  }
  return result;
}
