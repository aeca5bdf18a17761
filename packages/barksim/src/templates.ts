/**
 * Reads the files that `barksim init` and `barksim learn` write. They are real files, so that the type checker and the
 * tests see them.
 */
import fs from 'node:fs';

// The bundle is as deep in the package as this directory.
export const PACKAGE: URL = new URL('../', import.meta.url);

export function readTemplate(name: string): string {
  return fs.readFileSync(new URL(`templates/${name}`, PACKAGE), 'utf8');
}

/** Returns a file of an exercise: its text, its scenario or its solution. */
export function readExerciseFile({ name }: { readonly name: string }, file: string): string {
  return fs.readFileSync(new URL(`course/${name}/${file}`, PACKAGE), 'utf8');
}

/** Returns the names of the programs of an exercise: the file with the holes, its scenario, and files that are complete. */
export function exercisePrograms({ name }: { readonly name: string }): string[] {
  return fs.readdirSync(new URL(`course/${name}/`, PACKAGE)).filter((file) => file.endsWith('.ts'));
}
