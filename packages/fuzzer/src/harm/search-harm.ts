/**
 * Tries to turn a violated internal invariant (a broken rule) into user-visible harm, such as data loss. The result
 * depends only on the scenario and the failure, unless the search hits its time limit.
 */
import {
  callFromEventLoop,
  failureOf,
  NO_EXCEPTION,
  NO_RUNAWAY,
  runSeed,
  withoutServerRecordings,
  type Failure,
  type RunOptions,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { BranchingSearch, branchOptions, hasHarm } from '../branching/branching-search.ts';
import { describeError } from '../seeds/broken-seed.ts';
import { runOrTimeOut } from '../seeds/stoppable.ts';
import { readOwnTime, SEED_LIMIT_MILLIS } from '../seeds/time-limit.ts';
import { asDrawn } from '../shrink/simpler-triggers.ts';

export interface HarmSearchOptions {
  /** CPU time limit for each run. Default: one minute. */
  readonly seedLimitMillis?: number | undefined;
  /** The shrunk version of the failure. It is tried first, because a result based on it is already small. */
  readonly shrunk?: Failure | undefined;
  readonly onProgress?: (progress: HarmProgress) => void;
  /** Ends the search early. */
  readonly signal?: AbortSignal;
}

export interface HarmProgress {
  readonly runs: number;
}

export interface HarmSearchResult {
  /** Number of completed runs. */
  readonly runs: number;
  /**
   * A run with user-visible harm, such as data loss, or else one that fails another way, such as a workload assertion.
   * Undefined if neither was found, which doesn't prove that the original violation is harmless.
   */
  readonly failure: Failure | undefined;
  /** Why the search was incomplete, for example because one of its runs hung. */
  readonly problem?: string;
}

const MAX_RUNS = 1_000;
/** CPU time limit for the whole search. State machine scenarios usually reach `MAX_RUNS` first. */
const LIMIT_MILLIS = 20_000;

/**
 * Whether a failure only violates an internal invariant, in a scenario that also checks for user-visible harm. Missed
 * deadlines, exceptions, built-in rule findings and failed client assertions don't count, because they are serious on
 * their own.
 */
export function mayLeadToHarm(scenario: Scenario, { violation, plan, options, nodeNames }: Failure): boolean {
  const { property, harm, title, nodes } = violation;
  if (harm !== undefined || title !== undefined || property === NO_EXCEPTION || property === NO_RUNAWAY) return false;
  if (Object.keys(scenario.harms ?? {}).length === 0 || plan.onlyHarm === true) return false;
  const bug = options.bug ?? undefined;
  const { deadlines = [], liveness } = scenario.build(plan, bug);
  if (liveness?.property === property || deadlines.some((each) => each.property === property)) return false;
  const { clients = [] } = scenario.build({ ...plan, onlyHarm: true }, bug);
  return !(nodes.length === 1 && clients.includes(nodeNames.indexOf(nodes[0]!)));
}

/** Looks for user-visible harm by letting the run continue past its violation, then varying the faults that follow. */
export async function searchHarm(
  scenario: Scenario,
  failure: Failure,
  { seedLimitMillis = SEED_LIMIT_MILLIS, shrunk, onProgress, signal }: HarmSearchOptions = {},
): Promise<HarmSearchResult> {
  const { bug } = failure.options;
  const untilMicros = failure.failingSeed?.untilMicros;
  const options = { onlyHarm: true, ...(bug !== null && { bug }), ...(untilMicros !== undefined && { untilMicros }) };
  const run = (seed: string, more: RunOptions): RunReport =>
    runOrTimeOut(() => runSeed(scenario, seed, branchOptions(options, more)), seedLimitMillis);
  // Restore the triggers and rounds, so that they keep firing after the rule is broken.
  const continueRun = ({ seed, plan }: Failure): Promise<RunReport> =>
    callFromEventLoop(() => run(seed, { plan: withoutServerRecordings(asDrawn(plan) ?? plan) }));
  const stopAtMillis = readOwnTime() + LIMIT_MILLIS;
  let runs = 0;
  try {
    const small = shrunk && (await continueRun(shrunk));
    const first = small !== undefined && hasHarm(small) ? small : await continueRun(failure);
    const search = await callFromEventLoop(() => new BranchingSearch(scenario, first, run));
    let found = hasHarm(first) ? first : undefined;
    for (runs = 1; found === undefined; runs += 1) {
      onProgress?.({ runs });
      if (signal?.aborted === true) return { runs, failure: undefined, problem: 'It was interrupted.' };
      if (runs >= MAX_RUNS || readOwnTime() >= stopAtMillis) break;
      found = await callFromEventLoop(() => search.step());
    }
    found ??= [small, first].find((each) => each?.verdict === 'violation') ?? search.otherFailure;
    const [reason] = [...first.inconclusive, ...search.inconclusive];
    if (found === undefined)
      return { runs, failure: undefined, ...(reason && { problem: `A run was inconclusive: ${reason}` }) };
    const repeated = await callFromEventLoop(() => run(found.seed, { plan: found.plan }));
    const replayed = failureOf(scenario, repeated);
    if (replayed !== undefined && hasHarm(repeated) === hasHarm(found))
      return { runs, failure: { ...replayed, ruleSeed: failure.seed } };
    return { runs, failure: undefined, problem: 'A run failed, but its replay did not. Check it with --verify.' };
  } catch (error) {
    return {
      runs,
      failure: undefined,
      problem: `A run could not continue past the violated invariant: ${describeError(error)}`,
    };
  }
}
