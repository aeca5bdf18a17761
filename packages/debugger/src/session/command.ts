/** The interface that debugger commands implement. It also drives help and tab completion. */
import type { Branch } from '../branches/run-branch.ts';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { LineDebugger } from '../lines/line-debugger.ts';
import type { LineStyle } from '../rendering/trace-lines.ts';
import type { DebugTarget } from '../target.ts';

export interface CommandContext {
  readonly cursor: DebugCursor;
  readonly lines: LineDebugger;
  readonly branches: Map<string, Branch>;
  readonly style: LineStyle;
  readonly target: DebugTarget;
}

export interface Command {
  /** The name and syntax, such as `step [n]`. */
  readonly usage: string;
  readonly shortForms?: readonly string[];
  /** Maximum number of words after the name. Default: one for each placeholder in `usage`, or no limit after `...`. */
  readonly maxWords?: number;
  /** Whether pressing Enter repeats the command. Navigation commands always repeat. */
  readonly repeats?: boolean;
  readonly summary: string;
  /** Additional lines for `help <command>`. */
  readonly details?: readonly string[];
  /** Defaults to the name alone. */
  readonly examples?: readonly string[];
  /** Returns the lines to print, or throws CommandError on invalid arguments. `line` is the command as typed. */
  run(context: CommandContext, words: readonly string[], line: string): string[] | Promise<string[]>;
  /** Returns the candidates for the next word. */
  complete?(context: CommandContext, words: readonly string[]): readonly string[];
}

export function nameOfCommand({ usage }: Command): string {
  return usage.split(' ', 1)[0]!;
}

export function maxWordsOf({ usage, maxWords }: Command): number {
  return maxWords ?? (usage.includes('...') ? Infinity : (usage.match(/[[<]/g) ?? []).length);
}

/** Thrown for an invalid command. The message says what was expected. */
export class CommandError extends Error {}

/** Parses an integer of at least `min`. Returns `fallback` if the word is missing. */
export function parseCount(word: string | undefined, fallback: number, min: number, what: string): number {
  if (word === undefined) return fallback;
  const count = Number(word);
  if (!/^\d+$/.test(word) || !Number.isSafeInteger(count) || count < min) {
    throw new CommandError(`invalid ${what} '${word}': expected an integer >= ${min}`);
  }
  return count;
}
