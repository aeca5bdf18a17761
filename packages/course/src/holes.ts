/**
 * The holes of an exercise. The file of an exercise is its solution. The text between `// HOLE 1: …` and `// END 1` is what
 * the learner has to find. Lines that start with `//|` are what the learner gets there instead.
 */
const HOLE = /^( *)\/\/ HOLE (\d+)(.*)\n([^]*?)^ *\/\/ END \2$/gm;
const GIVEN = /^( *)\/\/\|(?: |$)/;

/** Returns the solution with other text in its holes. */
function fill(solution: string, textOf: (number: string, text: string) => string): string {
  return solution.replace(HOLE, (_hole, indent: string, number: string, question: string, text: string) =>
    [`${indent}// HOLE ${number}${question}\n`, textOf(number, text), `${indent}// END ${number}`].join(''),
  );
}

function linesOf(text: string, isWanted: (line: string) => boolean): string {
  return text
    .split('\n')
    .slice(0, -1)
    .filter(isWanted)
    .map((line) => `${line.replace(GIVEN, '$1')}\n`)
    .join('');
}

/** Returns the file that the learner starts with. */
export function skeletonOf(solution: string): string {
  return fill(solution, (_number, text) => linesOf(text, (line) => GIVEN.test(line)));
}

/** Returns the solution without the lines for learners. */
export function solutionOf(solution: string): string {
  return fill(solution, (_number, text) => linesOf(text, (line) => !GIVEN.test(line)));
}

/** Returns the solution as ordinary code, without the marks of its holes. */
export function withoutHoles(solution: string): string {
  return solutionOf(solution).replace(HOLE, (_hole, _indent, _number, _question, text: string) => text.slice(0, -1));
}

/** Replaces the holes that `other` has too. For tests of wrong solutions. */
export function withHolesOf(solution: string, other: string): string {
  const texts = new Map(Array.from(other.matchAll(HOLE), ([, , number, , text]) => [number!, text!]));
  return fill(solutionOf(solution), (number, text) => texts.get(number) ?? text);
}
