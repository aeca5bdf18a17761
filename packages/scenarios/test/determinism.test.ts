/**
 * Checks that the same seed always gives the same run. Scenarios run in this process, again through Immer, and
 * once in another process. Strict fingerprints cover all messages and states.
 *
 * `golden/fingerprints.txt` guards refactorings. If you meant to change runs, `npm run rewrite` updates it.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { MILLISECOND, runSeed, SECOND, type RunReport, type Scenario } from '@barksim/sim-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { seedsBelow } from '../../../testing/stored-runs.ts';
import { IS_LONG_RUN, sampled, sized, SLOW } from '../../../testing/test-kit.ts';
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

const GOLDEN_SEEDS = ['bark', '8812', ...seedsBelow(48)];

/** Returns a combined fingerprint hash for `wholeRuns` complete runs and `firstSeconds` one-second runs. */
function hashOfRuns(scenario: Scenario, wholeRuns: number, firstSeconds: number): string {
  const reports = [
    ...GOLDEN_SEEDS.slice(0, wholeRuns).map((seed) => runSeed(scenario, seed)),
    ...seedsBelow(firstSeconds).map((seed) => runSeed(scenario, seed, { untilMicros: SECOND })),
  ];
  // A rewrite accepts any new hash, so the verdicts are checked separately.
  for (const { seed, violations } of reports)
    expect(violations[0]?.property, `${scenario.name} fails with seed ${seed}`).toBeUndefined();
  const fingerprints = reports.map(({ fingerprint }) => fingerprint);
  return createHash('sha256').update(fingerprints.join(' ')).digest('hex').slice(0, 16);
}

function shortHash(scenario: Scenario): string {
  return scenario.name.endsWith('/swarm') ? hashOfRuns(scenario, 4, 10) : hashOfRuns(scenario, 1, 0);
}

/** A swarm's line has a second hash, which covers many more runs. */
function lineOf(scenario: Scenario): string {
  const longHash = scenario.name.endsWith('/swarm') ? ` ${hashOfRuns(scenario, GOLDEN_SEEDS.length, 100)}` : '';
  return `${scenario.name} ${shortHash(scenario)}${longHash}\n`;
}

it('golden fingerprints do not change', async () => {
  if (IS_LONG_RUN) return expect([...scenarios, ...mitScenarios].map(lineOf).join('')).toMatchFileSnapshot(GOLDEN);
  const stored = readFileSync(GOLDEN, 'utf8');
  // The swarms reach most of the code, so they always run.
  const swarms = scenarios.filter(({ name }) => name.endsWith('/swarm'));
  for (const scenario of new Set([...swarms, ...sampled(scenarios, 4)]))
    expect(stored).toContain(`${scenario.name} ${shortHash(scenario)}`);
});
