/**
 * `node packages/benchmarks/dist/regression/main.js DIRECTORY [--write]`: measures how many recorded failures still show
 * their bug after harmless changes of the program. `--write` also updates docs/internals/recorded-failures.md.
 *
 * Finds and shrinks a failure of each bug first, which takes some minutes. The files stay in the directory, so that the
 * next measurement starts with them.
 */
import fs from 'node:fs';
import path from 'node:path';
import {
  readFailureFile,
  runsAfterChange,
  shrinkFailure,
  writeFailureFile,
  writeShrunkFailure,
  type ReplayRun,
} from '@barksim/fuzzer';
import { findScenario } from '@barksim/scenarios';
import { failureOf, LAST_EVENTS_KEPT, replayOptions, runSeed, type Failure, type Scenario } from '@barksim/sim-core';
import { publish, refuse } from '../script.ts';
import { applyChange, HARMLESS_CHANGES } from './harmless-changes.ts';
import { store } from './store.ts';

const PAGE = new URL('../../../../docs/internals/recorded-failures.md', import.meta.url);
const RAFT = findScenario('raft/swarm')!;
const RAFT_BUGS = 'E1 E2 E5 E7 E9 E10 E13 E15 E21 E25 E36 E40 R0 R5 R7 R9 R10 R14 R17 R30 R36 R42 F6 N5'.split(' ');
const MAX_SEEDS = 1_000;

/** A failure as found, and after shrinking. */
interface Recorded {
  readonly scenario: Scenario;
  readonly found: Failure;
  readonly small: Failure;
}

/** The ways to replay a failure that are compared. */
const REPLAYS: Readonly<Record<string, (scenario: Scenario, recorded: Recorded) => ReplayRun[]>> = {
  'as found': (_scenario, { found }) => [recordedRun(found)],
  shrunk: (_scenario, { small }) => [recordedRun(small)],
  'shrunk, with similar runs': (scenario, { small }) => [recordedRun(small), ...runsAfterChange(scenario, small)],
};

function recordedRun(failure: Failure): ReplayRun {
  return { seed: failure.seed, options: replayOptions(failure) };
}

async function record(directory: string, scenario: Scenario, bug: string): Promise<Recorded> {
  const name = fs.readdirSync(directory).find((file) => file.endsWith(`.bug-${bug}.json`));
  if (name !== undefined) {
    const [found, small] = [name, name.replace('.json', '.small.json')].map((file) =>
      readFailureFile(path.join(directory, file)),
    ) as [Failure, Failure];
    return { scenario, found, small };
  }
  const found = findFailure(scenario, bug);
  const small = (await shrinkFailure(scenario, found)) as Failure;
  process.stderr.write(`${bug}: ${found.events} events, ${small.events} after shrinking\n`);
  writeShrunkFailure(writeFailureFile(directory, found), small);
  return { scenario, found, small };
}

function findFailure(scenario: Scenario, bug: string): Failure {
  for (let seed = 0; seed < MAX_SEEDS; seed += 1) {
    const found = failureOf(scenario, runSeed(scenario, String(seed), { bug, lastEvents: LAST_EVENTS_KEPT }));
    if (found !== undefined) return found;
  }
  throw new Error(`no failure of ${bug} in ${MAX_SEEDS} seeds`);
}

/** Whether one of the runs violates the property of the failure. */
function showsBug(scenario: Scenario, { small }: Recorded, runs: readonly ReplayRun[]): boolean {
  const { property } = small.violation;
  return runs.some(({ seed, options }) => runSeed(scenario, seed, options).violations[0]?.property === property);
}

/** Whether a test would fail although the bug is fixed. */
function isFalseAlarm(scenario: Scenario, recorded: Recorded): boolean {
  const fixed: Scenario = { ...scenario, build: (plan) => scenario.build(plan) };
  const { seed, options } = recordedRun(recorded.small);
  if (runSeed(fixed, seed, options).violations.length > 0) return true;
  return showsBug(fixed, recorded, runsAfterChange(fixed, recorded.small));
}

function measure(all: readonly Recorded[]): string {
  const columns: ((scenario: Scenario, recorded: Recorded) => boolean)[] = [
    ...Object.values(REPLAYS).map(
      (runsFor) => (scenario: Scenario, recorded: Recorded) =>
        showsBug(scenario, recorded, runsFor(scenario, recorded)),
    ),
    isFalseAlarm,
  ];
  const totals = columns.map(() => 0);
  const rows = Object.entries(HARMLESS_CHANGES).map(([change, apply]) => {
    const counts = columns.map(
      (isCounted) => all.filter((recorded) => isCounted(applyChange(recorded.scenario, apply), recorded)).length,
    );
    for (const [position, count] of counts.entries()) totals[position]! += count;
    process.stderr.write(`${change}: ${counts.join(', ')}\n`);
    return `| ${change} | ${counts.join(' | ')} |`;
  });
  const shares = totals.map((total) => `${Math.round((100 * total) / (rows.length * all.length))} %`);
  return [
    `| bugs shown, of ${all.length} | ${Object.keys(REPLAYS).join(' | ')} | false alarms after the fix |`,
    `|---|${columns.map(() => '---:|').join('')}`,
    ...rows,
    `| **all changes** | ${shares.join(' | ')} |`,
  ].join('\n');
}

const [directory, option] = process.argv.slice(2);
if (directory === undefined || (option !== undefined && option !== '--write'))
  refuse('regression: expected a directory for failure files, and optionally --write');
fs.mkdirSync(directory, { recursive: true });
const bugs = [...store.bugs.map(({ id }) => [store, id] as const), ...RAFT_BUGS.map((id) => [RAFT, id] as const)];
const all: Recorded[] = [];
for (const [scenario, bug] of bugs) all.push(await record(directory, scenario, bug));
publish(PAGE, 'figures', measure(all));
