/** Measures whether the stories of planted bugs show an event at which the planted code has decided wrongly. */
import fs from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { withStory } from '@barksim/debugger';
import {
  DivergenceError,
  failureOf,
  runSeed,
  Timeline,
  type Failure,
  type Scenario,
  type Story,
  type TraceLine,
} from '@barksim/sim-core';
import { loadWorld, saveWorld, WorldSource } from '@barksim/sim-core/internal';
import { findScenario } from '@barksim/scenarios';
import { expect, it } from 'vitest';

const PAGE = new URL('../../../../docs/internals/stories.md', import.meta.url);
const KNOWN_SEEDS = new URL('../../../scenarios/test/golden/known-bugs.json', import.meta.url);

export interface PlantedRun {
  readonly scenario: Scenario;
  readonly bug?: string;
  readonly seed: string;
  /** The same scenario with correct programs. */
  readonly correct: Scenario;
}

interface Verdict {
  readonly name: string;
  readonly lines: number;
  readonly isTold: boolean;
  readonly isInFocus: boolean;
}

/** Returns the known seeds of the bugs of a zoo, by bug. */
export function runsOfZoo(family: 'raft' | 'barkfs'): [string, () => PlantedRun][] {
  const known: Record<string, { scenario: string; seed: number }> = JSON.parse(fs.readFileSync(KNOWN_SEEDS, 'utf8'));
  return Object.entries(known)
    .filter(([, { scenario }]) => scenario.startsWith(`${family}/`))
    .map(([bug, { scenario: name, seed }]) => {
      const scenario = findScenario(name)!;
      return [bug, () => ({ scenario, bug, seed: String(seed), correct: scenario })];
    });
}

/** Defines a test for each run, and one that compares their sum with a row of the table in the docs. */
export function testStories(row: string, runs: readonly [string, () => PlantedRun][]): void {
  const verdicts: Verdict[] = [];
  it.for(runs)('%s has a story, and a place to look at in it', ([name, load]) => {
    const run = load();
    const options = run.bug === undefined ? {} : { bug: run.bug };
    const failure = failureOf(run.scenario, runSeed(run.scenario, run.seed, options), options)!;
    const { story } = withStory(run.scenario, failure);
    verdicts.push({ name, ...judge(run, failure, story!) });
    expect(story!.lines.map(({ eventIndex }) => eventIndex)).toContain(story!.focus?.eventIndex);
  });

  it('no event of the correct programs counts as wrong', () => {
    const run = runs[0]![1]();
    const timeline = new Timeline(run.correct, run.seed);
    const control = { scenario: run.correct, correct: run.correct, seed: run.seed };
    expect([1, 2, 3, 5, 8].filter((index) => isWrong(control, timeline, index))).toEqual([]);
  });

  it('the docs say how many of these stories show the mistake', async () => {
    const missed = verdicts.filter(({ isTold }) => !isTold).map(({ name }) => `${name}\n`);
    const median = verdicts.map(({ lines }) => lines).sort((a, b) => a - b)[verdicts.length >> 1];
    expect(median).toBeLessThanOrEqual(25);
    const cells = [
      row,
      runs.length,
      runs.length - missed.length,
      verdicts.filter((each) => each.isInFocus).length,
      median,
    ];
    await expect(missed.join('')).toMatchFileSnapshot(`golden/stories-without-cause/${row.toLowerCase()}.txt`);
    expect(
      fs
        .readFileSync(PAGE, 'utf8')
        .split('\n')
        .find((line) => line.startsWith(`| ${row} |`)),
    ).toBe(`| ${cells.join(' | ')} |`);
  });
}

function judge(run: PlantedRun, { plan, violation }: Failure, { lines, focus }: Story): Omit<Verdict, 'name'> {
  const { scenario, seed, bug } = run;
  const timeline = new Timeline(scenario, seed, {
    ...(bug !== undefined && { bug }),
    plan,
    untilMicros: violation.atMicros,
  });
  const isInFocus = focus !== undefined && isWrong(run, timeline, focus.eventIndex);
  const isTold = isInFocus || lines.toReversed().some(({ eventIndex }) => isWrong(run, timeline, eventIndex));
  return { lines: lines.length, isTold, isInFocus };
}

/**
 * Executes an event twice from the same world, with the planted and with the correct programs, and compares the
 * effects.
 */
function isWrong({ scenario, correct, seed, bug }: PlantedRun, timeline: Timeline, index: number): boolean {
  if (index === 0) return false;
  const before = saveWorld(timeline.worldAt(index - 1));
  const effectsOf = (source: WorldSource): unknown => {
    const lines: TraceLine[] = [];
    const world = source.create({ isObserved: false, countsOccurrences: true, trace: (line) => lines.push(line) });
    loadWorld(world, before);
    try {
      timeline.advance(world, index);
    } catch (error) {
      if (!(error instanceof DivergenceError)) throw error;
    }
    return [lines, world.nodes.map((node) => node.save()), world.queue.save()];
  };
  const { plan } = timeline;
  const planted = new WorldSource(scenario, seed, { plan, ...(bug !== undefined && { bug }) });
  return !isDeepStrictEqual(effectsOf(planted), effectsOf(new WorldSource(correct, seed, { plan })));
}
