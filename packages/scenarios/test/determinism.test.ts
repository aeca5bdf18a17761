/**
 * Checks that the same seed always gives the same run. Scenarios run twice in this process, once through Immer, and
 * once in another process. Strict fingerprints cover all messages and states.
 *
 * `golden/fingerprints.json` detects unintended changes of behavior. After an intended change, write it again with
 * `BARKSIM_REWRITE_GOLDEN=1 npx vitest run test/determinism.test.ts`.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { MILLISECOND, runSeed, SECOND, type RunReport, type Scenario } from '@barksim/sim-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { IS_LONG_RUN, sampled, sized } from '../../../test-kit.ts';
import { findScenario, scenarios } from '../src/index.ts';

const SECOND_PROCESS = fileURLToPath(new URL('./support/fingerprints.mjs', import.meta.url));
const GOLDEN = new URL('./golden/fingerprints.json', import.meta.url);

type Run = readonly [scenario: string, seed: string, untilMicros: number];

/** The runs of a swarm differ most. The MIT tests and the scenarios of BarkFS are many, and their runs are similar. */
function seedCount(name: string): number {
  if (name.endsWith('/swarm')) return sized(4, 150);
  return name.startsWith('mit/') || name.startsWith('barkfs/') ? sized(1, 3) : sized(2, 22);
}

const COMPARED = [...new Set([...sampled(scenarios, 10), ...scenarios.filter(({ name }) => name.endsWith('/swarm'))])];

/** Every tenth run is long enough for faults to start and end. */
const RUNS: readonly Run[] = COMPARED.flatMap(({ name }): Run[] =>
  Array.from({ length: seedCount(name) }, (_, i) => [
    name,
    `parity ${i}`,
    i % 10 === 0 ? 2 * SECOND : 350 * MILLISECOND,
  ]),
);

const strictRun = ([name, seed, untilMicros]: Run, handlers: 'direct' | 'immer' = 'direct'): RunReport =>
  runSeed(findScenario(name)!, seed, { strict: true, untilMicros, handlers });

describe(`over ${RUNS.length} runs of ${COMPARED.length} scenarios, the same seed gives the same strict fingerprint`, () => {
  let reports: RunReport[] = [];
  beforeAll(() => {
    reports = RUNS.map((run) => strictRun(run));
  });

  it('twice in one process', () => {
    for (const [i, run] of RUNS.entries()) expect(strictRun(run)).toEqual(reports[i]);
  });

  it('directly and through Immer', () => {
    for (const [i, run] of RUNS.entries()) expect(strictRun(run, 'immer')).toEqual(reports[i]);
  });

  it('in two processes', () => {
    const output = execFileSync(process.execPath, [SECOND_PROCESS, JSON.stringify(RUNS)], {
      encoding: 'utf8',
      maxBuffer: 1 << 24,
    });
    expect(output.trim().split('\n')).toEqual(reports.map(({ fingerprint }) => fingerprint));
  });
});

const IS_REWRITING = process.env['BARKSIM_REWRITE_GOLDEN'] === '1';
/** `npm test` compares the first runs of each scenario. */
const IS_COMPLETE = IS_LONG_RUN || IS_REWRITING;
const GOLDEN_SEEDS = ['bark', '8812', ...Array.from({ length: 48 }, (_, seed) => `${seed}`)];

function goldenSeedsOf(name: string): readonly string[] {
  if (!IS_COMPLETE) return GOLDEN_SEEDS.slice(0, name.endsWith('/swarm') ? 4 : 1);
  if (name.endsWith('/swarm')) return GOLDEN_SEEDS;
  return GOLDEN_SEEDS.slice(0, name.startsWith('mit/') ? 2 : 8);
}

/** Returns the fingerprints of complete runs by seed, and those of the first second of 100 seeds, ten per line. */
function fingerprintsOf(scenario: Scenario): Record<string, string> {
  const wholeRuns = goldenSeedsOf(scenario.name).map((seed) => [seed, runSeed(scenario, seed).fingerprint] as const);
  const beginnings = Array.from({ length: IS_COMPLETE ? 10 : Number(scenario.name.endsWith('/swarm')) }, (_, ten) => {
    const seeds = Array.from({ length: 10 }, (__, one) => String(10 * ten + one));
    const fingerprints = seeds.map((seed) => runSeed(scenario, seed, { untilMicros: SECOND }).fingerprint);
    return [`first second of ${seeds[0]} to ${seeds[9]}`, fingerprints.join(' ')] as const;
  });
  return Object.fromEntries([...wholeRuns, ...beginnings]);
}

describe('golden fingerprints', () => {
  let fingerprints: Record<string, Record<string, string>> = {};
  let golden: Record<string, Record<string, string>> = {};
  beforeAll(() => {
    fingerprints = Object.fromEntries(scenarios.map((scenario) => [scenario.name, fingerprintsOf(scenario)]));
    if (IS_REWRITING) writeFileSync(GOLDEN, `${JSON.stringify(fingerprints, null, 2)}\n`);
    golden = JSON.parse(readFileSync(GOLDEN, 'utf8')) as Record<string, Record<string, string>>;
  });

  it.each(scenarios.map(({ name }) => name))('do not change for %s', (name) => {
    expect(golden[name]).toMatchObject(fingerprints[name]!);
  });

  it('exist for current scenarios only', () => {
    expect(Object.keys(golden)).toEqual(scenarios.map(({ name }) => name));
  });
});
