/** Options that more than one command has. */
import os from 'node:os';
import { LAST_EVENTS_KEPT, type Scenario } from '@barksim/sim-core';
import type { SeedOptions } from '@barksim/fuzzer';
import { findBug } from '../catalog.ts';
import { parseDuration, parseInteger } from '../input/option-values.ts';
import { DEFAULT_OUT_DIRECTORY } from '../output/out-directory.ts';
import { UsageError } from '../usage-error.ts';
import { textOption, valueOption, type TypedOptions } from './command.ts';

export const SCENARIO_ARGUMENT = [
  'scenario',
  'A name from `barksim list`, or a file such as sim/store.sim.ts',
] as const;

export const DETAILS_OPTION = {
  details: { type: 'boolean', describe: 'Also print the tables of faults and coverage' },
} as const;

/** For commands that read a file. The file itself can name only scenarios of the project, and built-in ones. */
export const SCENARIO_OPTION = {
  scenario: valueOption("Scenario that the project does not have: its file, or programs such as 'up a.js b.js'"),
} as const;

export const JSON_OPTION = {
  json: { type: 'boolean', describe: 'Print the result as one JSON object' },
} as const;

export const WORKERS_OPTION = {
  workers: valueOption('Number of threads', { defaultDescription: 'one per core' }),
} as const;

const MAX_WORKERS = 256;

export function workerCount(options: TypedOptions): number {
  const typed = textOption(options, 'workers');
  return typed === undefined ? os.availableParallelism() : parseInteger('--workers', typed, 1, MAX_WORKERS);
}

export const OUT_OPTION = {
  out: valueOption('Directory for failure files', {
    defaultDescription: `sim/failures, or ${DEFAULT_OUT_DIRECTORY} for built-in scenarios`,
  }),
} as const;

export const EVENTS_OPTION = {
  events: valueOption('Also show this many events before a violation, with all messages'),
} as const;

/** Returns an empty object without `--events`. */
export function shownEvents(options: TypedOptions): { events?: number } {
  const typed = textOption(options, 'events');
  return typed === undefined ? {} : { events: parseInteger('--events', typed, 1, LAST_EVENTS_KEPT) };
}

const DEFAULT_SEED_TIME = '60s';
const SHORTEST_SEED_TIME_MILLIS = 100;
/** Longer timers of Node.js fire immediately. */
const LONGEST_TIMER_MILLIS = 2 ** 31 - 1;

export const SEED_TIME_OPTION = {
  'seed-time': valueOption('Stop if a seed takes longer than this, and show where it hangs', {
    default: DEFAULT_SEED_TIME,
  }),
} as const;

/** Returns the value of `--seed-time` in milliseconds of wall-clock time. */
export function seedTime(options: TypedOptions): number {
  const typed = textOption(options, 'seed-time') as string;
  const millis = parseDuration('--seed-time', typed) / 1_000;
  if (millis < SHORTEST_SEED_TIME_MILLIS)
    throw new UsageError(
      `invalid --seed-time ${JSON.stringify(typed)}: expected ${SHORTEST_SEED_TIME_MILLIS}ms or more`,
    );
  return Math.min(millis, LONGEST_TIMER_MILLIS);
}

export const RUN_OPTIONS = {
  until: valueOption('End the run after this much virtual time, such as 500ms or 60s', {
    defaultDescription: 'duration of the scenario',
  }),
  bug: valueOption('Plant a known bug, such as R1'),
  liveness: {
    type: 'boolean',
    describe: 'Add a second phase: some nodes are healed permanently, and must make progress despite the other faults',
  },
  strict: {
    type: 'boolean',
    describe: 'Run twice, and compare all messages and states (`verify` checks more)',
  },
} as const;

export function seedOptions(scenario: Scenario, options: TypedOptions): SeedOptions {
  const until = textOption(options, 'until');
  const bug = textOption(options, 'bug');
  return {
    ...(until === undefined ? {} : { untilMicros: parseDuration('--until', until) }),
    ...(bug === undefined ? {} : { bug: findBug(scenario, bug) }),
    ...(options['liveness'] === true ? { liveness: withLiveness(scenario) } : {}),
    ...(options['strict'] === true ? { strict: true } : {}),
  };
}

function withLiveness(scenario: Scenario): true {
  if (scenario.withLiveness === undefined) {
    throw new UsageError(
      `--liveness cannot be used with ${scenario.name}: the scenario does not define when healed nodes have made progress`,
    );
  }
  return true;
}
