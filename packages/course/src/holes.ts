/**
 * Exercises are stored as solutions. The code between `// HOLE 1: …` and `// END 1` is what the learner has to write.
 * Inside a hole, lines that start with `//|` are the starter code that the learner sees instead.
 */
const HOLE = /^( *)\/\/ HOLE (\d+)(.*)\n([^]*?)^ *\/\/ END \2$/gm;
const GIVEN = /^( *)\/\/\|(?: |$)/;

/** Replaces the code between each pair of `// HOLE` and `// END` markers with the result of `textOf`. */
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

/** Returns the solution without the starter code. */
export function solutionOf(solution: string): string {
  return fill(solution, (_number, text) => linesOf(text, (line) => !GIVEN.test(line)));
}

/** Returns the solution as ordinary code, without `// HOLE` and `// END` markers. */
export function withoutHoles(solution: string): string {
  return solutionOf(solution).replace(HOLE, (_hole, _indent, _number, _question, text: string) => text.slice(0, -1));
}

/** Builds a wrong solution for tests, by replacing `// HOLE` sections with the same-numbered ones from `other`. */
export function withHolesOf(solution: string, other: string): string {
  const texts = new Map(Array.from(other.matchAll(HOLE), ([, , number, , text]) => [number!, text!]));
  return fill(solutionOf(solution), (number, text) => texts.get(number) ?? text);
}
