/** The interface that debugger commands implement. It also drives help and tab completion. */
import type { Branch } from '../branches/run-branch.ts';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { LineDebugger } from '../lines/line-debugger.ts';
import type { LineStyle } from '../rendering/trace-lines.ts';
import type { StoryOptions } from '../story/build-story.ts';

export interface CommandContext {
  readonly cursor: DebugCursor;
  readonly lines: LineDebugger;
  readonly branches: Map<string, Branch>;
  readonly style: LineStyle;
  readonly storyOptions: StoryOptions;
}

export interface Command {
  /** The name and its short forms. */
  readonly names: readonly [string, ...string[]];
  /** The syntax shown in help, such as `step [n]`. */
  readonly usage: string;
  /** Maximum number of words after the name. Default: no limit. */
  readonly maxWords?: number;
  readonly group: 'navigation' | 'lines' | 'inspection' | 'branches' | 'session';
  /** Whether pressing Enter repeats the command. Defaults to true for the `navigation` group. */
  readonly repeats?: boolean;
  readonly summary: string;
  /** Additional lines for `help <command>`. */
  readonly details: readonly string[];
  readonly examples: readonly string[];
  /** Returns the lines to print, or throws CommandError on invalid arguments. `line` is the command as typed. */
  run(context: CommandContext, words: readonly string[], line: string): string[] | Promise<string[]>;
  /** Returns the candidates for the next word. */
  complete?(context: CommandContext, words: readonly string[]): readonly string[];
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
