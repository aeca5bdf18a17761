/** Options that more than one command has. docs/reference/cli.md says what `--out` and `--json` promise. */
import type { InferredOptionTypes } from 'yargs';
import { SEED_LIMIT_MILLIS, type SeedOptions } from '@barksim/fuzzer';
import { DEFAULT_OUT_DIRECTORY, UsageError } from '@barksim/project';
import { LAST_EVENTS_KEPT, type Scenario } from '@barksim/sim-core';
import { asInteger, asMicros, asMillis, asPath, asSeed, expected } from '../input/option-values.ts';
import { findBug, requireHarms } from '../project/catalog.ts';

export const FILE_ARGUMENT = { file: { type: 'string', demandOption: true, describe: 'A failure file' } } as const;

export const JSON_OPTION = { type: 'boolean', describe: 'Print the result as one JSON object' } as const;

export const OUT_OPTION = {
  coerce: asPath,
  describe: 'Directory for failure files',
  defaultDescription: `sim/failures, or ${DEFAULT_OUT_DIRECTORY} for built-in scenarios`,
} as const;

export const DETAILS_OPTION = {
  type: 'boolean',
  describe: 'Also print the tables of nodes, checks, faults and coverage',
} as const;

export const COVERAGE_OPTION = {
  type: 'boolean',
  describe: 'Write the code coverage of processes to coverage/barksim, and list the error handlers that did not run',
} as const;

export const TRACE_OPTION = { coerce: asPath, describe: 'Write every event to this file, as JSON lines' } as const;

export const NOTES_OPTION = {
  type: 'boolean',
  conflicts: 'json',
  describe: 'Print faults, the main decisions and notes of nodes, and the output of processes',
} as const;

export const EVENTS_OPTION = {
  coerce: asInteger(1, LAST_EVENTS_KEPT),
  describe: 'Also show this many events before a violation, with all messages',
} as const;

const SHORTEST_SEED_TIME_MILLIS = 100;
/** Longer timers of Node.js fire immediately. */
const LONGEST_TIMER_MILLIS = 2 ** 31 - 1;

/** In milliseconds of processor time. It has no `default`, so that modes without a time limit can refuse it. */
export const SEED_TIME_OPTION = {
  coerce(typed: string): number {
    const millis = asMillis(typed);
    if (millis < SHORTEST_SEED_TIME_MILLIS) expected(`${SHORTEST_SEED_TIME_MILLIS}ms or more`);
    return Math.min(millis, LONGEST_TIMER_MILLIS);
  },
  describe: 'Stop a run after this much processor time',
  defaultDescription: `${SEED_LIMIT_MILLIS / 1_000}s`,
} as const;

export const RUN_OPTIONS = {
  until: {
    coerce: asMicros,
    describe: 'End the run after this much virtual time, such as 500ms or 60s',
    defaultDescription: 'duration of the scenario',
  },
  bug: { type: 'string', describe: 'Plant a known bug, such as R1' },
  liveness: {
    type: 'boolean',
    describe: 'Add a second phase: some nodes are healed permanently, and must make progress despite the other faults',
  },
  'only-harm': {
    type: 'boolean',
    describe: 'Go on after a broken rule, and fail only for harm, such as lost data or an impossible result',
  },
  strict: { type: 'boolean', describe: 'Run twice, and compare all messages and states' },
} as const;

/** These choose a run, for commands that take either a scenario or a file. */
export const SEED_OPTIONS = {
  seed: { coerce: asSeed, describe: 'Any text or number', defaultDescription: '0' },
  until: RUN_OPTIONS.until,
  bug: RUN_OPTIONS.bug,
  liveness: RUN_OPTIONS.liveness,
  'only-harm': RUN_OPTIONS['only-harm'],
} as const;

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
      `--liveness cannot be used with ${scenario.name}: the scenario does not define when healed nodes have made progress`,
    );
  }
  return true;
}
