/** Loads saved failing runs for deliberate bugs: in Raft and BarkFS, in course exercises and in other protocols. */
import fs from 'node:fs';
import path from 'node:path';
import { LADDER, readExerciseFile, solutionOf } from '@barksim/course';
import { loadAttempt, wrongSolutionsOf } from '@barksim/course/attempts';
import { findScenario } from '@barksim/scenarios';
import type { Failure, RunOptions, Scenario } from '@barksim/sim-core';
import { KNOWN_BUGS_FILE, readJson, type FailingSeeds } from '../saved-results.ts';
import { protocolBugs } from './protocol-runs.ts';

export interface StoredRun extends Pick<Failure, 'seed' | 'foundIn'> {
  readonly options?: RunOptions;
}

export interface StateMachineRun extends StoredRun {
  readonly scenario: Scenario;
  /** The same scenario with correct programs. */
  readonly correct: Scenario;
}

export interface ProcessRun extends StoredRun {
  readonly scenario: Scenario;
  /** The same scenario, instrumented to print a line whenever the planted bug takes effect. */
  readonly witnessed: Scenario;
}

export type PlantedRun = StateMachineRun | ProcessRun;

export interface Mistake {
  readonly name: string;
  /** Loads a failing run, using `folder` for generated source files. Returns undefined if no such run is known. */
  load(folder: string): PlantedRun | Promise<PlantedRun | undefined>;
}

/** The planted mistakes, grouped by their row in docs/internals/stories.md. */
export const MISTAKES: Readonly<Record<string, readonly Mistake[]>> = {
  Raft: knownBugs('raft'),
  BarkFS: knownBugs('barkfs'),
  course: wrongSolutions(),
  tuning: protocolBugs('tuning', 'found'),
  'tuning-shrunk': protocolBugs('tuning', 'shrunk'),
  'held-out': protocolBugs('held-out', 'found'),
  'held-out-shrunk': protocolBugs('held-out', 'shrunk'),
};

function knownBugs(family: string): Mistake[] {
  return Object.entries(readJson<FailingSeeds>(KNOWN_BUGS_FILE))
    .filter(([, { scenario }]) => scenario.startsWith(`${family}/`))
    .map(([bug, stored]) => {
      const scenario = findScenario(stored.scenario)!;
      return { name: bug, load: () => ({ scenario, seed: String(stored.seed), options: { bug }, correct: scenario }) };
    });
}

function wrongSolutions(): Mistake[] {
  const seeds = readJson<FailingSeeds>(new URL('../../../course/test/golden/failing-seeds.json', import.meta.url));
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
