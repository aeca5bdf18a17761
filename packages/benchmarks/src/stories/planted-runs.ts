/** One failing run of each known bug and of each wrong solution in the course, from the seeds that their tests store. */
import fs from 'node:fs';
import path from 'node:path';
import { LADDER, readExerciseFile, solutionOf } from '@barksim/course';
import { loadAttempt, wrongSolutionsOf } from '@barksim/course/attempts';
import { findScenario } from '@barksim/scenarios';
import type { Scenario } from '@barksim/sim-core';

export interface PlantedRun {
  readonly scenario: Scenario;
  readonly bug?: string;
  readonly seed: string;
  /** The same scenario with correct programs. */
  readonly correct: Scenario;
}

export interface Mistake {
  readonly name: string;
  /** Exercises are compiled into `folder`. */
  load(folder: string): PlantedRun;
}

/** The mistakes by their row in docs/internals/stories.md. */
export const MISTAKES: Readonly<Record<string, readonly Mistake[]>> = {
  Raft: knownBugs('raft'),
  BarkFS: knownBugs('barkfs'),
  course: wrongSolutions(),
};

function readSeeds(file: string): Record<string, { scenario: string; seed: number }> {
  return JSON.parse(fs.readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8'));
}

function knownBugs(family: string): Mistake[] {
  return Object.entries(readSeeds('scenarios/test/golden/known-bugs.json'))
    .filter(([, { scenario }]) => scenario.startsWith(`${family}/`))
    .map(([bug, stored]) => {
      const scenario = findScenario(stored.scenario)!;
      return { name: bug, load: () => ({ scenario, bug, seed: String(stored.seed), correct: scenario }) };
    });
}

function wrongSolutions(): Mistake[] {
  const seeds = readSeeds('course/test/golden/failing-seeds.json');
  return LADDER.flatMap((exercise) =>
    wrongSolutionsOf(exercise).map((wrong) => {
      const name = `${exercise.name}/${wrong.name}`;
      function load(folder: string): PlantedRun {
        const stored = seeds[name]!;
        const scenarioWith = (text: string): Scenario => {
          const scenarios = loadAttempt(exercise, text, fs.mkdtempSync(path.join(folder, exercise.name)));
          return scenarios.find((each) => each.name === stored.scenario)!;
        };
        const solution = solutionOf(readExerciseFile(exercise, exercise.file));
        return { scenario: scenarioWith(wrong.text), seed: String(stored.seed), correct: scenarioWith(solution) };
      }
      return { name, load };
    }),
  );
}
