/** Loads exercise solutions into this process for tests and benchmarks. This file is not shipped. */
/* oxlint-disable eslint/no-restricted-imports -- the files are compiled outside of any simulation */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Scenario } from '@barksim/authoring';
import { transform } from 'sucrase';
import { exercisePrograms, readExerciseFile } from './exercise-files.ts';
import { withHolesOf } from './holes.ts';
import type { Exercise } from './ladder.ts';

const EXERCISES = new URL('../exercises/', import.meta.url);
const require = createRequire(import.meta.url);

export interface WrongSolution {
  readonly name: string;
  /** The contents of the file that the learner edits. */
  readonly text: string;
  /** The name of the property that this solution violates. */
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

/** Applies the `INSTEAD OF` blocks from a file in `wrong/`. Each one replaces a line of the correct solution. */
function withLinesOf(solution: string, mistake: string): string {
  let text = solution;
  for (const [, line, replacement] of mistake.matchAll(/^\/\/ INSTEAD OF (.*)\n([^]*?)^\/\/ END$/gm)) {
    const parts = text.split(`${line}\n`);
    if (parts.length !== 2) throw new Error(`expected one line "${line}" in the solution, found ${parts.length - 1}`);
    text = parts.join(replacement);
  }
  return text;
}

/** Compiles an exercise into the empty `folder`, with `text` as the learner's file, and returns its scenarios. */
export function loadAttempt(exercise: Exercise, text: string, folder: string): Scenario[] {
  for (const file of exercisePrograms(exercise)) {
    const source = file === exercise.file ? text : readExerciseFile(exercise, file);
    fs.writeFileSync(path.join(folder, file.replace(/\.ts$/, '.mjs')), compile(source));
  }
  // Vite's loader would slow down every call between the modules.
  const exported = require(path.join(folder, 'exercise.sim.mjs')) as object;
  return Object.values(exported).filter((value) => typeof value.build === 'function');
}

/**
 * Strips types while preserving line numbers. The output imports the unbundled barksim, so it shares the engine with
 * the caller.
 */
function compile(source: string): string {
  return transform(source, { transforms: ['typescript'], disableESTransforms: true })
    .code.replaceAll(/(?<=from '\.\/.*)\.ts'/g, ".mjs'")
    .replaceAll(/(?<=from )'barksim([/\w]*)'/g, (_name, entry: string) =>
      JSON.stringify(pathToFileURL(require.resolve(`@barksim/authoring${entry}`))),
    );
}
