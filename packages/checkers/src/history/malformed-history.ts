import type { Operation } from './operation.ts';

/** Thrown if a history file is invalid. The message includes the line number, the problem and what was expected. */
export class MalformedHistory extends Error {
  override readonly name = 'MalformedHistory';
  /** The 1-based line number, or 0 if the problem applies to the whole file. */
  readonly line: number;

  constructor(line: number, problem: string, expected: string) {
    super(`${line > 0 ? `line ${line}: ` : ''}${problem}; expected ${expected}`);
    this.line = line;
  }
}

export function malformedOperation(
  { id, f, line = 0 }: Pick<Operation, 'id' | 'f' | 'line'>,
  problem: string,
  expected: string,
): MalformedHistory {
  return new MalformedHistory(line, `op${id} (${f}) ${problem}`, expected);
}

const MAX_QUOTE_LENGTH = 100;

/** Shortens an excerpt from the file to a single line, for use in an error message. */
export function quote(text: string): string {
  const trimmed = text.trim().replace(/\s+/g, ' ');
  return trimmed.length <= MAX_QUOTE_LENGTH ? trimmed : `${trimmed.slice(0, MAX_QUOTE_LENGTH)}…`;
}

/** Maximum nesting depth of a value. The limit keeps recursive functions from overflowing the stack. */
export const MAX_DEPTH = 200;

export function tooDeep(line: number): MalformedHistory {
  return new MalformedHistory(line, 'a value is nested too deeply', `at most ${MAX_DEPTH} levels`);
}
