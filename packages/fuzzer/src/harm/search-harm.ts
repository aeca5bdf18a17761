/**
 * Looks for the harm behind a broken rule. The runs check only harm, so each goes on after the rule has broken. The
 * result depends only on the scenario and the failure, unless the time limit ends the search.
 */
import {
  callFromEventLoop,
  failureOf,
  LAST_EVENTS_KEPT,
  NO_EXCEPTION,
  NO_RUNAWAY,
  runSeed,
  type Failure,
  type RunOptions,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { describeError } from '../seeds/run-batch.ts';
import { runStoppable } from '../seeds/stoppable.ts';
import { readOwnTime, SEED_LIMIT_MILLIS } from '../seeds/time-limit.ts';

export interface HarmSearchOptions {
  /** Processor time for one run. Default: one minute. */
  readonly seedLimitMillis?: number | undefined;
  readonly onProgress?: (progress: HarmProgress) => void;
  /** Ends the search early. */
  readonly signal?: AbortSignal;
}

export interface HarmProgress {
  readonly runs: number;
}

export interface HarmSearch {
  /** The number of runs that have ended. */
  readonly runs: number;
  /** A run with harm. Undefined if there was none, which does not mean that the rule is harmless. */
  readonly failure: Failure | undefined;
  /** Why the search has ended early. For example, a run may not end after a broken rule. */
  readonly problem?: string;
}

const MAX_RUNS = 300;
/** Processor time. State machines seldom need it all. */
const LIMIT_MILLIS = 20_000;

/**
 * Whether a failure breaks a rule of a scenario that can tell harm. Missed deadlines, exceptions, built-in rules and
 * the assertions of clients are failures in themselves.
 */
export function mayLeadToHarm(scenario: Scenario, { violation, plan, options, nodeNames }: Failure): boolean {
  const { property, harm, title, nodes } = violation;
  if (harm !== undefined || title !== undefined || property === NO_EXCEPTION || property === NO_RUNAWAY) return false;
  if (Object.keys(scenario.harms ?? {}).length === 0 || plan.onlyHarm === true) return false;
  const bug = options.bug ?? undefined;
  const { deadlines = [], liveness } = scenario.build(plan, bug);
  if (liveness?.property === property || deadlines.some((each) => each.property === property)) return false;
  const clients = scenario.build({ ...plan, onlyHarm: true }, bug).onlyHarm?.clients ?? [];
  return !(nodes.length === 1 && clients.includes(nodeNames.indexOf(nodes[0]!)));
}

/** Runs seeds, most of which then draw triggers. */
export async function searchHarm(
  scenario: Scenario,
  { failingSeed, options: { bug } }: Failure,
  { seedLimitMillis = SEED_LIMIT_MILLIS, onProgress, signal }: HarmSearchOptions = {},
): Promise<HarmSearch> {
  const untilMicros = failingSeed?.untilMicros;
  const options = { onlyHarm: true, ...(bug !== null && { bug }), ...(untilMicros !== undefined && { untilMicros }) };
  const run = (seed: string, more?: RunOptions): Promise<RunReport | string> =>
    callFromEventLoop(() => {
      const ended = runStoppable(() => runSeed(scenario, seed, { ...options, ...more }), seedLimitMillis);
      return ended.end === 'done' ? ended.result : ended.message;
    }).catch(describeError);
  const stopAtMillis = readOwnTime() + LIMIT_MILLIS;
  let runs = 0;
  while (runs < MAX_RUNS && signal?.aborted !== true && readOwnTime() < stopAtMillis) {
    // The failing seed comes first, because its settings are known to break the rule.
    const seed = runs === 0 ? (failingSeed?.seed ?? '0') : String(runs);
    const report = await run(seed);
    if (typeof report === 'string')
      return { runs, failure: undefined, problem: `With --only-harm, seed ${seed} cannot run: ${report}` };
    runs += 1;
    onProgress?.({ runs });
    if (report.violations[0]?.harm === undefined) continue;
    const traced = await run(seed, { lastEvents: LAST_EVENTS_KEPT });
    return { runs, failure: failureOf(scenario, typeof traced === 'string' ? report : traced, options) };
  }
  return { runs, failure: undefined, ...(signal?.aborted === true && { problem: 'It was interrupted.' }) };
}
