import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { scenarios } from '@barksim/scenarios';
import type { PlantedBug } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { SearchOutcome, SearchResult } from '../../src/zoo/search.ts';
import { summarizeZoo } from '../../src/zoo/zoo-summary.ts';
import { describeZoo } from '../../src/zoo/zoo-text.ts';

const MAIN = fileURLToPath(new URL('../../dist/zoo/main.js', import.meta.url));

function zoo(args: string): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, [MAIN, ...args.split(' ')], { encoding: 'utf8' });
}

describe('npm run zoo', () => {
  it('prints the seeds, events, time and violated property of each bug', () => {
    const { status, stdout } = zoo('--bug e3,R1 --seeds 50');
    expect(status).toBe(0);
    expect(stdout).toContain('| bug | seeds | events | time | violated property |');
    expect(stdout).toMatch(/^\| E3 \| \d+ \| [\d,]+ \| \S+ \| raft\/durable-term \|$/m);
    expect(stdout).toContain('2 bugs, 50 seeds: 2 found');
  });

  it('prints every search as JSON', () => {
    const { bugs, summary } = JSON.parse(zoo('--bug E3 --seeds 50 --repeats 2 --json').stdout);
    expect(Object.keys(bugs[0]).slice(0, 7)).toEqual([
      'id',
      'found',
      'seedsToFind',
      'eventsToFind',
      'property',
      'expectedProperty',
      'wallMillis',
    ]);
    expect(bugs[0]).toMatchObject({
      id: 'E3',
      found: true,
      outcome: 'found',
      scenario: 'raft/swarm',
      replaces: [],
      needs: ['crash', 'disk'],
    });
    expect(bugs[0].property).toBe(bugs[0].expectedProperty);
    expect(bugs[0].searches.map(({ firstSeed }: { firstSeed: string }) => firstSeed)).toEqual(['0', '50']);
    expect(summary).toMatchObject({ foundAlways: 1, foundNever: 0, misjudged: 0 });
  });

  it('exits with status 1 if a bug is not found', () => {
    const { status, stdout } = zoo('--bug N11 --seeds 1 --compare');
    expect(status).toBe(1);
    expect(stdout).toContain('not found in 1 seed, starting at seed 0');
    expect(stdout).toContain('Not found: N11');
  });

  it.each([
    ['--bug ZZ9', 'unknown bug "ZZ9"'],
    ['--repeats some', 'invalid --repeats "some": expected an integer'],
    ['--help', 'usage: npm run zoo'],
  ])('rejects %s', (args, message) => {
    expect(zoo(args)).toMatchObject({ status: 2, stderr: expect.stringContaining(message) });
  });
});

describe('summarizeZoo', () => {
  const [scenario] = scenarios as [(typeof scenarios)[number]];
  const bug: PlantedBug = {
    id: 'Z1',
    summary: 'a | b',
    source: 'made up',
    expectedProperties: ['p/a', 'p/b'],
    replaces: ['rule'],
    needs: [],
  };

  function result(outcome: SearchOutcome, seedsRun: number): SearchResult {
    const violated: Partial<Record<SearchOutcome, string>> = { found: 'p/b', misjudged: 'p/c' };
    const property = violated[outcome] ?? null;
    return {
      search: { scenario, bug, firstSeed: 0n, limit: 100 },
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
    const summary = summarizeZoo(
      [
        result('found', 3),
        result('missed', 100),
        result('found', 9),
        result('missed', 100),
        result('found', 1),
        result('misjudged', 2),
      ],
      3,
      100,
    );
    expect(summary.bugs.map(({ foundIn, medianSeeds, worstSeeds }) => [foundIn, medianSeeds, worstSeeds])).toEqual([
      [2, 9, Infinity],
      [1, Infinity, Infinity],
    ]);
    expect(summary).toMatchObject({
      foundAlways: 0,
      foundSometimes: 2,
      foundNever: 0,
      misjudged: 1,
      medianSeeds: Infinity,
    });
    expect(summary.shares.map(({ seeds, percent }) => [seeds, Math.round(percent)])).toEqual([
      [1, 17],
      [2, 17],
      [10, 50],
      [100, 50],
    ]);
  });

  it('reports an unexpected property with a command to reproduce it', () => {
    const text = describeZoo(summarizeZoo([result('misjudged', 2)], 1, 100), 0);
    expect(text).toContain(
      `seed 7 violated p/c, expected p/a or p/b; run \`barksim run ${scenario.name} --seed 7 --bug Z1\``,
    );
  });
});
