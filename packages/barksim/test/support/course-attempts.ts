/** Loads attempts at the exercises of the course into the process of a test. */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { exercisePrograms, readExerciseFile, withHolesOf, type Exercise } from '@barksim/course';
import { isScenario } from '@barksim/project';
import { runSeed, type Scenario } from '@barksim/sim-core';
import { transform } from 'sucrase';
import { temporaryFolder } from '../../../../test-kit.ts';

const EXERCISES = new URL('../../../course/exercises/', import.meta.url);
const COMPILED = new URL('../../dist/', import.meta.url);

export interface WrongSolution {
  readonly name: string;
  /** The learner's file. */
  readonly text: string;
  /** The property that it violates. */
  readonly violates: string;
}

export function wrongSolutionsOf(exercise: Exercise): WrongSolution[] {
  const solution = readExerciseFile(exercise, exercise.file);
  return fs.readdirSync(new URL(`${exercise.name}/wrong`, EXERCISES)).map((file) => {
    const mistake = readExerciseFile(exercise, `wrong/${file}`);
    const violates = /VIOLATES (.*)/.exec(mistake)![1]!;
    return { name: path.basename(file, '.ts'), text: withLinesOf(withHolesOf(solution, mistake), mistake), violates };
  });
}

/** Replaces single lines, for a hole that is a whole program. */
function withLinesOf(solution: string, mistake: string): string {
  let text = solution;
  for (const [, line, replacement] of mistake.matchAll(/^\/\/ INSTEAD OF (.*)\n([^]*?)^\/\/ END$/gm)) {
    const parts = text.split(`${line}\n`);
    if (parts.length !== 2) throw new Error(`expected one line "${line}" in the solution, found ${parts.length - 1}`);
    text = parts.join(replacement);
  }
  return text;
}

/** Returns the scenarios of an exercise, with `text` as the learner's file. */
export function loadAttempt(exercise: Exercise, text: string): Scenario[] {
  const folder = temporaryFolder(`${exercise.name}-`);
  for (const file of exercisePrograms(exercise)) {
    const source = file === exercise.file ? text : readExerciseFile(exercise, file);
    fs.writeFileSync(path.join(folder, file.replace(/\.ts$/, '.mjs')), compile(source));
  }
  // Vite's loader would slow down every call between the modules.
  const exported = createRequire(import.meta.url)(path.join(folder, 'exercise.sim.mjs')) as object;
  return Object.values(exported).filter(isScenario);
}

/**
 * Removes the types, because Node.js 20 cannot run TypeScript, and keeps the line numbers. The result imports barksim
 * without its bundle, and so shares the engine with the test.
 */
function compile(source: string): string {
  return transform(source, { transforms: ['typescript'], disableESTransforms: true })
    .code.replaceAll(/(?<=from '\.\/.*)\.ts'/g, ".mjs'")
    .replaceAll(/(?<=from )'barksim(?:\/(\w+))?'/g, (_name, entry?: string) =>
      JSON.stringify(new URL(entry === undefined ? 'index.js' : `entries/${entry}.js`, COMPILED)),
    );
}

export interface FailingSeed {
  readonly scenario: Scenario;
  readonly seed: string;
  readonly property: string;
}

/**
 * Returns the lowest seed that violates the property in one of the scenarios. Default: any property, and 1,000 seeds.
 */
export function findFailingSeed(
  scenarios: readonly Scenario[],
  { violates, seedCount = 1_000 }: { readonly violates?: string; readonly seedCount?: number } = {},
): FailingSeed | undefined {
  for (let index = 0; index < seedCount; index += 1) {
    const seed = String(index);
    for (const scenario of scenarios) {
      const property = runSeed(scenario, seed, { strict: index === 0 }).violations[0]?.property;
      if (property !== undefined && property === (violates ?? property)) return { scenario, seed, property };
    }
  }
  return undefined;
}
