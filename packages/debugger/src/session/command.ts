/** The interface of a debugger command. Help and completion use it too. */
import type { Branch } from '../branches/run-branch.ts';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { LineDebugger } from '../lines/line-debugger.ts';
import type { LineStyle } from '../rendering/trace-lines.ts';
import type { StoryOptions } from '../story/tell-story.ts';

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
  /** For example `step [n]`. */
  readonly usage: string;
  /** Maximum number of words after the name. Default: no limit. */
  readonly maxWords?: number;
  readonly group: 'navigation' | 'lines' | 'inspection' | 'branches' | 'session';
  /** Whether an empty line runs it again. Default: true in the group `navigation`. */
  readonly repeats?: boolean;
  readonly summary: string;
  /** Further lines for `help <command>`. */
  readonly details: readonly string[];
  readonly examples: readonly string[];
  /** Returns the lines to print. Throws CommandError if the arguments are invalid. `line` is the whole command as typed. */
  run(context: CommandContext, words: readonly string[], line: string): string[] | Promise<string[]>;
  /** Returns the candidates for the next word. */
  complete?(context: CommandContext, words: readonly string[]): readonly string[];
}

/** An invalid command. The message says what was expected. */
export class CommandError extends Error {}

/** Reads an integer of at least `min`. Returns `fallback` if the word is missing. */
export function parseCount(word: string | undefined, fallback: number, min: number, what: string): number {
  if (word === undefined) return fallback;
  const count = Number(word);
  if (!/^\d+$/.test(word) || !Number.isSafeInteger(count) || count < min) {
    throw new CommandError(`invalid ${what} '${word}': expected an integer >= ${min}`);
  }
  return count;
}
