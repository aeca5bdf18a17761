import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { scenarios } from '@barksim/scenarios';
import type { PlantedBug } from '@barksim/sim-core';
import type { HuntOutcome, HuntResult } from '@barksim/fuzzer';
import { describe, expect, it } from 'vitest';
import { zooPage } from '../src/output/zoo-page.ts';
import { summaryLines } from '../src/output/zoo-text.ts';
import { summarizeZoo } from '../src/zoo-summary.ts';
import { inThisProcess } from './support/in-this-process.ts';
import { barksim, ODD_MAIN, parsed, workingDirectory } from './support/spawn-barksim.ts';

const PAGE = fileURLToPath(new URL('../../../docs/internals/known-bugs.md', import.meta.url));

describe('barksim zoo', () => {
  it('prints the seeds, events, time and violated property of each bug', async () => {
    const ended = await barksim(['zoo', '--bug', 'e3,R1', '--seeds', '50']);
    expect(ended).toMatchObject({ status: 0 });
    expect(ended.stdout).toMatch(/^ {2}bug +seeds +events +time +violated property$/m);
    expect(ended.stdout).toMatch(/^ {2}E3 +\d+ +\d+ +\S+ +raft\/S18-durable-before-send$/m);
    expect(ended.stdout).toContain('2 bugs, 50 seeds: 2 found');
  });

  it('prints every search as JSON', async () => {
    const { bugs, summary } = parsed(
      await barksim(['zoo', '--bug', 'E3', '--seeds', '50', '--repeats', '2', '--json']),
    );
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
    expect(bugs[0].hunts.map(({ firstSeed }: { firstSeed: string }) => firstSeed)).toEqual(['0', '50']);
    expect(summary).toMatchObject({ foundAlways: 1, foundNever: 0, misjudged: 0 });
  });

  it('exits with status 1 if a bug is not found or violates an unexpected property', async () => {
    const missed = await barksim(['zoo', '--bug', 'N11', '--seeds', '1']);
    expect(missed.status).toBe(1);
    expect(missed.stdout).toContain('not found in 1 seed, starting at seed 0');
    const odd = await barksim(['zoo'], { main: ODD_MAIN });
    expect(odd.status).toBe(1);
    expect(odd.stdout).toMatch(/E3 .*violated\s+raft\/S18-durable-before-send,\s+expected\s+odd\/never/s);
    const [bug] = parsed(await barksim(['zoo', '--json'], { main: ODD_MAIN })).bugs;
    expect(bug).toMatchObject({
      found: false,
      outcome: 'misjudged',
      seedsToFind: null,
      property: 'raft/S18-durable-before-send',
      expectedProperty: 'odd/never',
    });
  });

  it('prints the searches so far if it is interrupted', async () => {
    const ended = await barksim(
      ['zoo', '--bug', 'N11', '--repeats', '100', '--seeds', '100000', '--workers', '1', '--json'],
      {
        // Only once, because a second signal ends the program immediately.
        onOutput: (child, { stderr }) => child.killed || (stderr.includes('hunts') && child.kill('SIGINT')),
      },
    );
    expect(ended.status).toBe(130);
    expect(parsed(ended).bugs[0].hunts.at(-1)).toMatchObject({ outcome: 'interrupted', seedsRun: 0 });
  });

  it('refuses invalid options with one line', async () => {
    for (const [args, message] of [
      [['--bug', 'ZZ9'], /^barksim: unknown bug "ZZ9"/],
      [['--seeds', '0'], /^barksim: invalid --seeds "0": expected an integer from 1/],
      [['--repeats', 'some'], /^barksim: invalid --repeats "some": expected an integer/],
      [['--write', 'nowhere/zoo.md'], /^barksim: --write: cannot write nowhere\/zoo\.md: no such directory/],
    ] as const) {
      const ended = await inThisProcess(['zoo', ...args]);
      expect(ended.status).toBe(2);
      expect(ended.stderr).toMatch(message);
      expect(ended.stderr.trimEnd()).not.toContain('\n');
    }
  });

  it('writes a page that contains the command', async () => {
    await barksim(['zoo', '--bug', 'E3', '--seeds', '20', '--write', 'page.md']);
    const page = fs.readFileSync(path.join(workingDirectory(), 'page.md'), 'utf8');
    expect(page).toContain('`barksim zoo --bug E3 --seeds 20 --write page.md`');
    expect(page).toMatch(
      /^\| E3 \| .* \| wrapper \| .* \| crash, disk \| 1 \| \d+ \| \S+ \| `raft\/S18-durable-before-send` \|$/m,
    );
  });
});

describe('run and fuzz with a planted bug', () => {
  it('report an unexpected property', async () => {
    const run = await barksim(['run', 'odd/swarm', '--bug', 'E3'], { main: ODD_MAIN });
    const message = 'Unexpected property raft/S18-durable-before-send: bug E3 is expected to violate odd/never';
    expect(run.stdout).toContain(message);
    const fuzz = await barksim(['fuzz', 'odd/swarm', '--bug', 'E3', '--seeds', '2', '--no-shrink'], { main: ODD_MAIN });
    expect(fuzz.stdout).toContain(message);
    expect(
      parsed(await barksim(['run', 'odd/swarm', '--bug', 'E3', '--json'], { main: ODD_MAIN })).unexpectedProperties,
    ).toEqual(['raft/S18-durable-before-send']);
    expect(
      parsed(
        await barksim(['fuzz', 'odd/swarm', '--bug', 'E3', '--seeds', '2', '--no-shrink', '--json'], {
          main: ODD_MAIN,
        }),
      ).unexpectedProperties,
    ).toEqual(['raft/S18-durable-before-send']);
  });

  it('do not report an expected property', async () => {
    const { stdout } = await barksim(['run', 'raft/steady', '--bug', 'E3']);
    expect(stdout).not.toContain('Unexpected');
    expect(parsed(await barksim(['run', 'raft/steady', '--bug', 'E3', '--json'])).unexpectedProperties).toEqual([]);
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

  function result(outcome: HuntOutcome, seedsRun: number): HuntResult {
    const property = outcome === 'found' ? 'p/b' : outcome === 'misjudged' ? 'p/c' : null;
    return {
      hunt: { scenario, bug, firstSeed: 0n, limit: 100 },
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

  it('appears on the page and in the terminal', () => {
    const summary = summarizeZoo([result('found', 3)], 1, 100);
    const page = zooPage(summary, 'barksim zoo --write');
    for (const line of summaryLines(summary)) expect(page).toContain(line);
    expect(page).toContain(String.raw`a \| b`);
  });
});

describe('docs/internals/known-bugs.md', () => {
  it('has a row for every known bug; to update it, run `barksim zoo --repeats 5 --write`', () => {
    const page = fs.readFileSync(PAGE, 'utf8');
    const rows = new Set([...page.matchAll(/^\| (\w+) \| (.*?) \|/gm)].map(([, id, summary]) => `${id} ${summary}`));
    const bugs = scenarios.filter(({ name }) => name.endsWith('/swarm')).flatMap((swarm) => swarm.bugs);
    expect(
      bugs
        .filter(({ id, summary }) => !rows.has(`${id} ${summary.replaceAll('|', String.raw`\|`)}`))
        .map(({ id }) => id),
    ).toEqual([]);
  });
});
