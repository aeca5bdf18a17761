/** Options shared by several commands. See docs/reference/cli.md for the guarantees of `--out` and `--json`. */
import type { InferredOptionTypes } from 'yargs';
import { SEED_LIMIT_MILLIS, type SeedOptions } from '@barksim/fuzzer';
import { DEFAULT_OUT_DIRECTORY, UsageError } from '@barksim/project';
import type { Scenario } from '@barksim/sim-core';
import { asInteger, asMicros, asMillis, asOutputFile, asPath, asSeed, expected } from '../input/option-values.ts';
import { findBug, requireHarms } from '../project/catalog.ts';
import { refuseOptions } from './command.ts';

export const FILE_ARGUMENT = { file: { type: 'string', demandOption: true, describe: 'A failure file' } } as const;

export const JSON_OPTION = { type: 'boolean', describe: 'Print the result as one JSON object' } as const;

export const OUT_OPTION = {
  coerce: asPath,
  describe: 'Directory for failure files',
  defaultDescription: `sim/failures, or ${DEFAULT_OUT_DIRECTORY} for built-in scenarios`,
} as const;

export const DETAILS_OPTION = {
  type: 'boolean',
  describe: 'Print longer events, and tables of nodes, checks, faults and coverage',
} as const;

export const COVERAGE_OPTION = {
  type: 'boolean',
  describe: 'Write code coverage for Node.js processes to coverage/barksim, and list error handlers that never ran',
} as const;

export const TRACE_OPTION = {
  coerce: asOutputFile('jsonl'),
  describe: 'Write every event to this file as JSON Lines',
} as const;

export const NOTES_OPTION = {
  type: 'boolean',
  conflicts: 'json',
  describe: 'Print faults, process output, probe.note() messages, and key events such as elections',
} as const;

export const EVENTS_OPTION = {
  coerce: asInteger(1, 10_000),
  describe: 'Also show the last N events before a violation, with all their messages',
} as const;

const SHORTEST_SEED_TIME_MILLIS = 100;
/** Node.js fires a timer immediately if its delay exceeds this. */
const LONGEST_TIMER_MILLIS = 2 ** 31 - 1;

/** `--seed-time`, in milliseconds of CPU time. It has no `default`, so commands can tell whether it was passed. */
export const SEED_TIME_OPTION = {
  coerce(typed: string): number {
    const millis = asMillis(typed);
    if (millis < SHORTEST_SEED_TIME_MILLIS) expected(`${SHORTEST_SEED_TIME_MILLIS}ms or more`);
    return Math.min(millis, LONGEST_TIMER_MILLIS);
  },
  describe: 'Stop a run after this much CPU time',
  defaultDescription: `${SEED_LIMIT_MILLIS / 1_000}s`,
} as const;

export const RUN_OPTIONS = {
  until: {
    coerce: asMicros,
    describe: 'End the run after this much virtual time, such as 500ms or 60s',
    defaultDescription: "the scenario's duration",
  },
  bug: { type: 'string', describe: 'Turn on a known bug, such as R1' },
  liveness: {
    type: 'boolean',
    describe: 'Add a phase to each run in which some nodes are healed and must make progress while others stay faulty',
  },
  'only-harm': {
    type: 'boolean',
    describe: 'Ignore internal invariants, and fail only on user-visible harm such as lost data',
  },
  strict: { type: 'boolean', describe: 'Run each seed twice and compare all messages and states' },
} as const;

/** The options that select a run, for commands that accept either a scenario or a file. */
export const SEED_OPTIONS = {
  seed: { coerce: asSeed, describe: 'The seed to run, which can be any string or number', defaultDescription: '0' },
  until: RUN_OPTIONS.until,
  bug: RUN_OPTIONS.bug,
  liveness: RUN_OPTIONS.liveness,
  'only-harm': RUN_OPTIONS['only-harm'],
} as const;

/** Throws UsageError if one of the `SEED_OPTIONS` was passed together with a file that holds a run. */
export function refuseSeedOptions(args: Record<string, unknown>, kind: string, file: string): void {
  refuseOptions(args, Object.keys(SEED_OPTIONS), `cannot be used with ${kind}: ${file} already determines the run`);
}

export function seedOptions(
  scenario: Scenario,
  { until, bug, liveness, 'only-harm': onlyHarm, strict }: Partial<InferredOptionTypes<typeof RUN_OPTIONS>>,
): SeedOptions {
  return {
    ...(until !== undefined && { untilMicros: until }),
    ...(bug !== undefined && { bug: findBug(scenario, bug) }),
    ...(liveness === true && { liveness: withLiveness(scenario) }),
    ...(onlyHarm === true && { onlyHarm: requireHarms(scenario, '--only-harm') }),
    ...(strict === true && { strict }),
  };
}

function withLiveness(scenario: Scenario): true {
  if (scenario.withLiveness === undefined) {
    throw new UsageError(
      `--liveness cannot be used with ${scenario.name}: the scenario does not define what counts as progress`,
    );
  }
  return true;
}
