import { expect, it } from 'vitest';
import { skeletonOf, solutionOf, withHolesOf, withoutHoles } from '../src/holes.ts';
import { exercisePrograms, LADDER, readExerciseFile } from '../src/index.ts';

const hole = (number: number, text: string): string => `  // HOLE ${number}: why?\n${text}  // END ${number}\n`;
const FILE = hole(1, '  //| guess();\n  solve();\n') + hole(2, '  finish();\n');

it('the learner sees only the starter code in each hole', () => {
  expect(skeletonOf(FILE)).toBe(hole(1, '  guess();\n') + hole(2, ''));
});

it('the solution omits the starter code, with or without hole markers', () => {
  expect(solutionOf(FILE)).toBe(hole(1, '  solve();\n') + hole(2, '  finish();\n'));
  expect(withoutHoles(FILE)).toBe('  solve();\n  finish();\n');
});

it('a wrong solution replaces only its own holes', () => {
  expect(withHolesOf(FILE, hole(2, '  fail();\n'))).toBe(hole(1, '  solve();\n') + hole(2, '  fail();\n'));
});

it.each(LADDER)("$name resolves all borrowed code and has holes only in the learner's file", (exercise) => {
  const filesWith = (mark: string): string[] =>
    exercisePrograms(exercise).filter((file) => readExerciseFile(exercise, file).includes(mark));
  expect(filesWith('//<')).toEqual([]);
  expect(filesWith('// HOLE')).toEqual([exercise.file]);
});
