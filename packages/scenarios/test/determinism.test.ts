/**
 * Checks that the same seed always gives the same run. Scenarios run in this process, again through Immer, and
 * once in another process. Strict fingerprints cover all messages and states.
 *
 * `golden/fingerprints.txt` detects unintended behavior changes. After an intended change, update it with
 * `npx vitest run determinism -u`.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { MILLISECOND, runSeed, SECOND, type RunReport, type Scenario } from '@barksim/sim-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { IS_LONG_RUN, IS_NIGHTLY, isUpdatingSnapshots, sized, SLOW } from '../../../testing/test-kit.ts';
import { findScenario, scenarios } from '../src/index.ts';
import { mitScenarios } from './raft/mit/labs/index.ts';

const SECOND_PROCESS = fileURLToPath(new URL('./support/fingerprints.mjs', import.meta.url));
const GOLDEN = fileURLToPath(new URL('./golden/fingerprints.txt', import.meta.url));

type Run = readonly [scenario: string, seed: string, untilMicros: number];

/** Swarms get the most seeds because their runs vary the most. BarkFS has many similar scenarios, so each gets few. */
function seedCount(name: string): number {
  if (name.endsWith('/swarm')) return sized(2, 150);
  return name.startsWith('barkfs/') ? sized(1, 3) : sized(1, 22);
}

/** Every tenth run is long enough for faults to start and end. */
const RUNS: readonly Run[] = scenarios.flatMap(({ name }): Run[] =>
  Array.from({ length: seedCount(name) }, (_, i) => [
    name,
    `parity ${i}`,
    i % 10 === 0 ? 2 * SECOND : 350 * MILLISECOND,
  ]),
);

const strictRun = ([name, seed, untilMicros]: Run, handlers: 'direct' | 'immer' = 'direct'): RunReport =>
  runSeed(findScenario(name)!, seed, { strict: true, untilMicros, handlers });

describe(
  `over ${RUNS.length} runs of ${scenarios.length} scenarios, the same seed gives the same strict fingerprint`,
  SLOW,
  () => {
    let reports: RunReport[] = [];
    beforeAll(() => {
      reports = RUNS.map((run) => strictRun(run));
    });

    it('without a violation in Raft', () => {
      const ofRaft = reports.filter(({ scenario }) => scenario.startsWith('raft/'));
      expect(ofRaft.flatMap(({ violations }) => violations)).toEqual([]);
    });

    it('twice in one process, directly and through Immer', () => {
      for (const [i, run] of RUNS.entries()) expect(strictRun(run, 'immer')).toEqual(reports[i]);
    });

    it('in two processes', () => {
      const output = execFileSync(process.execPath, [SECOND_PROCESS, JSON.stringify(RUNS)], {
        encoding: 'utf8',
        maxBuffer: 1 << 24,
      });
      expect(output.trim().split('\n')).toEqual(reports.map(({ fingerprint }) => fingerprint));
    });
  },
);

const numbered = (count: number): string[] => Array.from({ length: count }, (_, seed) => `${seed}`);
const GOLDEN_SEEDS = ['bark', '8812', ...numbered(48)];

/** Returns a combined fingerprint hash for `wholeRuns` complete runs and `firstSeconds` one-second runs. */
function hashOfRuns(scenario: Scenario, wholeRuns: number, firstSeconds: number): string {
  const fingerprints = [
    ...GOLDEN_SEEDS.slice(0, wholeRuns).map((seed) => runSeed(scenario, seed).fingerprint),
    ...numbered(firstSeconds).map((seed) => runSeed(scenario, seed, { untilMicros: SECOND }).fingerprint),
  ];
  return createHash('sha256').update(fingerprints.join(' ')).digest('hex').slice(0, 16);
}

function shortHash(scenario: Scenario): string {
  return scenario.name.endsWith('/swarm') ? hashOfRuns(scenario, 4, 10) : hashOfRuns(scenario, 1, 0);
}

function longHash(scenario: Scenario): string {
  if (scenario.name.endsWith('/swarm')) return hashOfRuns(scenario, GOLDEN_SEEDS.length, 100);
  return hashOfRuns(scenario, scenario.name.startsWith('mit/') ? 2 : 8, 100);
}

// Each line has a scenario and two hashes. Only the nightly run compares the second hash of every scenario.
it('golden fingerprints do not change', { timeout: 0 }, async (context) => {
  const all = [...scenarios, ...mitScenarios];
  if (IS_NIGHTLY || isUpdatingSnapshots(context)) {
    const lines = all.map((scenario) => `${scenario.name} ${shortHash(scenario)} ${longHash(scenario)}\n`);
    return expect(lines.join('')).toMatchFileSnapshot(GOLDEN);
  }
  const stored = readFileSync(GOLDEN, 'utf8');
  for (const scenario of IS_LONG_RUN ? all : scenarios) {
    const second = IS_LONG_RUN && scenario.name.endsWith('/swarm') ? longHash(scenario) : '';
    expect(stored).toContain(`${scenario.name} ${shortHash(scenario)} ${second}`);
  }
});
