/** A debug session, independent of any terminal. It executes commands and returns the lines to print. */
import type { ReportedViolation } from '@barksim/sim-core';
import type { DebugCursor } from '../cursor/debug-cursor.ts';
import type { LineDebugger } from '../lines/line-debugger.ts';
import { LineError } from '../lines/line-types.ts';
import type { LineStyle } from '../rendering/trace-lines.ts';
import { printable } from '../rendering/printable.ts';
import type { StoryOptions } from '../story/build-story.ts';
import { nameTarget, type DebugTarget } from '../target.ts';
import { CommandError, type CommandContext } from './command.ts';
import { COMMANDS, findCommand, quit } from './commands/command-table.ts';
import { describeViolation, showFocusedLine, showPosition } from './commands/show-position.ts';
import { openAtFocus } from './open-at-focus.ts';

export interface CommandAnswer {
  readonly lines: readonly string[];
  /** Whether the command is unknown or has invalid arguments. */
  readonly isInvalid: boolean;
  /** Whether the session ends. */
  readonly isEnd: boolean;
  /** The eventual result of an async command. When this is set, `lines` is empty. */
  readonly later?: Promise<CommandAnswer>;
}

const MAX_CHANGED_FILES = 3;

export class DebugSession {
  readonly #context: CommandContext;
  /** The last command line if it was a navigation command, otherwise empty. */
  #lastNavigation = '';

  constructor(cursor: DebugCursor, lines: LineDebugger, style: LineStyle, storyOptions: StoryOptions) {
    this.#context = { cursor, lines, style, storyOptions, branches: new Map() };
  }

  /** Moves to the event that the report says to look at. Returns the lines to print before the first prompt. */
  open(target: DebugTarget): string[] {
    const { cursor } = this.#context;
    const { totalEvents, violation } = cursor.timeline;
    const explanation = openAtFocus(cursor, target, { toViolation: 'type violation' });
    return [
      `${printable(nameTarget(target))}: ${totalEvents} events.`,
      ...(violation === undefined ? ['No property was violated in this run.'] : []),
      // If the debugger opens at the violation, `showPosition` already prints it.
      ...(violation !== undefined && cursor.focus !== undefined ? describeViolation(violation, this.#context) : []),
      ...this.describeChanges(target),
      ...explanation,
      ...showPosition(this.#context),
    ];
  }

  /**
   * Moves to the first line of the handler that the failure report points to under `look at`, and shows it. Returns
   * undefined if there is no such handler to step into, or if the report already names a source line.
   */
  enterHandler(): Promise<CommandAnswer> | undefined {
    const { cursor, lines, style } = this.#context;
    if (!lines.needsFocusLine) return undefined;
    return lines.goToFocus().then(
      () => ({ lines: showFocusedLine(cursor, style), isInvalid: false, isEnd: false }),
      (error) => this.#refuse(error),
    );
  }

  /** Returns sentences about what has changed since the failure was saved. */
  describeChanges({ savedViolation, changedSources: files = [] }: DebugTarget): string[] {
    const others = files.length > MAX_CHANGED_FILES ? ` and ${files.length - MAX_CHANGED_FILES} more` : '';
    const names = printable(files.slice(0, MAX_CHANGED_FILES).join(', ')) + others;
    const warning = this.#context.style.palette.error('The source has changed since the failure was saved:');
    return [...(files.length > 0 ? [`${warning} ${names}.`] : []), ...this.#describeDifference(savedViolation)];
  }

  #describeDifference(savedViolation: ReportedViolation | undefined): string[] {
    const { violation } = this.#context.cursor.timeline;
    if (savedViolation === undefined) return [];
    if (violation?.property === savedViolation.property && violation.eventIndex === savedViolation.eventIndex)
      return [];
    const said = `${printable(savedViolation.property)} at event ${savedViolation.eventIndex}`;
    return [
      `${this.#context.style.palette.error('This run differs from the failure file:')} the file recorded ${said}.`,
      'The code has changed since the failure was saved.',
    ];
  }

  prompt(): string {
    return this.#context.style.palette.strong(`(${this.#context.cursor.position}) `);
  }

  execute(line: string): CommandAnswer {
    const [name, ...words] = splitWords(line);
    if (name === undefined) return { lines: [], isInvalid: false, isEnd: false };
    try {
      const command = findCommand(name);
      const extra = words[command.maxWords ?? Infinity];
      if (extra !== undefined) throw new CommandError(`unexpected word '${extra}'; usage: ${command.usage}`);
      this.#lastNavigation = (command.repeats ?? command.group === 'navigation') ? line : '';
      const answerOf = (lines: readonly string[]): CommandAnswer => ({
        lines,
        isInvalid: false,
        isEnd: command === quit,
      });
      const lines = command.run(this.#context, words, line);
      if (Array.isArray(lines)) return answerOf(lines);
      return { ...answerOf([]), later: lines.then(answerOf, (error) => this.#refuse(error)) };
    } catch (error) {
      return this.#refuse(error);
    }
  }

  #refuse(error: unknown): CommandAnswer {
    if (!(error instanceof CommandError || error instanceof LineError)) throw error;
    this.#lastNavigation = '';
    const message = error instanceof LineError ? printable(error.message) : error.message;
    return { lines: [`${this.#context.style.palette.error('error:')} ${message}`], isInvalid: true, isEnd: false };
  }

  /** Repeats the last command if it was a navigation command. */
  repeat(): CommandAnswer {
    return this.execute(this.#lastNavigation);
  }

  /** Returns the candidates for the last word, and the part of that word that is already typed. */
  complete(line: string): [string[], string] {
    const words = splitWords(line);
    if (line === '' || /\s$/.test(line)) words.push('');
    const started = words.at(-1) ?? '';
    const candidates = words.length <= 1 ? COMMANDS.map(({ names }) => names[0]) : this.#candidatesFor(words);
    return [candidates.filter((candidate) => candidate.startsWith(started)), started];
  }

  #candidatesFor([name, ...words]: readonly string[]): readonly string[] {
    const command = COMMANDS.find(({ names }) => names.includes(name ?? ''));
    return command?.complete?.(this.#context, words) ?? [];
  }
}

/** Splits a command line into words, respecting double quotes. A word that begins with `#` starts a comment. */
export function splitWords(line: string): string[] {
  const words: string[] = [];
  for (const match of line.matchAll(/\S*"[^"]*"?\S*|\S+/g)) {
    const word = match[0];
    if (word.startsWith('#')) break;
    words.push(/^"[^"]*"$/.test(word) ? word.slice(1, -1) : word);
  }
  return words;
}
