import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { findScenario, scenarios } from '@barksim/scenarios';
import { runSeed, type PlantedBug } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { SearchOutcome, SearchResult } from '../../src/zoo/search.ts';
import { describeZoo, summarizeBugs } from '../../src/zoo/results.ts';

const MAIN = fileURLToPath(new URL('../../dist/zoo/main.js', import.meta.url));

function zoo(args: string): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, [MAIN, ...args.split(' ')], { encoding: 'utf8' });
}

describe('npm run zoo', () => {
  const swarm = findScenario('raft/swarm')!;
  const isMissedAtFirst = ({ id }: PlantedBug): boolean =>
    ['0', '1'].every((seed) => runSeed(swarm, seed, { bug: id }).verdict === 'pass');
  const rare = swarm.bugs.find(isMissedAtFirst)!.id;

  it('prints the seeds, events, time and violated property of each bug', () => {
    const { status, stdout } = zoo('--bug e3,R1 --seeds 50');
    expect(status).toBe(0);
    expect(stdout).toContain('| bug | seeds | events | time | violated property |');
    expect(stdout).toMatch(/^\| E3 \| \d+ \| [\d,]+ \| \S+ \| raft\/durable-term \|$/m);
    expect(stdout).toContain('2 bugs, 50 seeds: 2 found');
  });

  it('uses a new range of seeds for each repeat', () => {
    expect(zoo(`--bug ${rare} --seeds 1 --repeats 2`).stdout).toMatch(/starting at seed 0\n.*starting at seed 1\n/);
  });

  it('lists its options and their defaults', () => {
    expect(zoo('--help')).toMatchObject({ status: 0, stdout: expect.stringMatching(/--seeds .* \(default: 1000\)/) });
  });

  it('exits with status 1 if a bug is not found', () => {
    const { status, stdout } = zoo(`--bug ${rare} --seeds 1 --compare`);
    expect(status).toBe(1);
    expect(stdout).toContain('not found in 1 seed, starting at seed 0');
    expect(stdout).toContain(`Not found: ${rare}`);
  });

  it.each([
    ['--bug ZZ9', 'unknown bug "ZZ9"'],
    ['--repeats some', 'invalid --repeats "some": expected an integer'],
    ['E3', 'use --bug'],
    ['--unknown', 'usage: npm run zoo'],
  ])('rejects %s', (args, message) => {
    expect(zoo(args)).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
  });
});

describe('the summary', () => {
  const [scenario] = scenarios as [(typeof scenarios)[number]];
  const bug: PlantedBug = {
    id: 'Z1',
    summary: 'a | b',
    source: 'made up',
    expectedProperties: ['p/a', 'p/b'],
    replaces: ['rule'],
    needs: [],
  };

  function result(outcome: SearchOutcome, seedsRun: number, id = bug.id): SearchResult {
    const violated: Partial<Record<SearchOutcome, string>> = { found: 'p/b', misjudged: 'p/c' };
    const property = violated[outcome] ?? null;
    return {
      search: { scenario, bug: { ...bug, id }, firstSeed: 0n, limit: 100 },
      outcome,
      seedsRun,
      events: 10 * seedsRun,
      wallMillis: 1,
      seed: property && '7',
      property,
      error: null,
    };
  }

  it('counts a search that did not find its bug as Infinity', () => {
    const first = [result('found', 3), result('missed', 100), result('found', 9)];
    const second = [result('missed', 100, 'Z2'), result('found', 1, 'Z2'), result('misjudged', 2, 'Z2')];
    const bugs = summarizeBugs([...first, ...second]);
    expect(bugs).toMatchObject([
      { medianSeeds: 9, worstSeeds: Infinity },
      { medianSeeds: Infinity, worstSeeds: Infinity },
    ]);
    expect(describeZoo(bugs, 0).split('\n').slice(-5, -1)).toEqual([
      '2 bugs, 3 searches of 100 seeds each: 0 always found, 2 sometimes, 0 never.',
      '1 bug violated an unexpected property.',
      'Median: not found.',
      'Found within 1 seed: 16.7%, 2 seeds: 16.7%, 10 seeds: 50.0%, 100 seeds: 50.0%.',
    ]);
  });

  it('reports an unexpected property with a command to reproduce it', () => {
    const text = describeZoo(summarizeBugs([result('misjudged', 2)]), 0);
    expect(text).toContain(
      `seed 7 violated p/c, expected p/a or p/b; run \`barksim run ${scenario.name} --seed 7 --bug Z1\``,
    );
  });
});
