/** A debug session, independent of any terminal. It executes commands and returns the lines to print. */
import { Timeline } from '@barksim/sim-core';
import { UnknownNameError } from '@barksim/sim-core/internal';
import { ChangeError } from '../branches/change.ts';
import type { Branch } from '../branches/run-branch.ts';
import { DebugCursor } from '../cursor/debug-cursor.ts';
import { LineDebugger } from '../lines/line-debugger.ts';
import { LineError } from '../lines/line-types.ts';
import { createPalette } from '../rendering/palette.ts';
import type { LineStyle } from '../rendering/trace-lines.ts';
import { printable } from '../rendering/printable.ts';
import { listNames } from '../rendering/values.ts';
import { nameTarget, type DebugTarget } from '../target.ts';
import { CommandError, maxWordsOf, type CommandContext } from './command.ts';
import { COMMAND_NAMES, findCommand, parseCommand, quit } from './commands/command-table.ts';
import { NAVIGATION } from './commands/navigation.ts';
import { describeViolation, showFocusedLine, showPosition } from './commands/show-position.ts';
import { reportedStoryOf } from '../story/build-story.ts';

export interface CommandAnswer {
  readonly lines: readonly string[];
  /** Whether the command is unknown or has invalid arguments. */
  readonly isInvalid?: boolean;
  /** Whether the session ends. */
  readonly isEnd?: boolean;
  /** The eventual result of an async command. When this is set, `lines` is empty. */
  readonly later?: Promise<CommandAnswer>;
}

const MAX_CHANGED_FILES = 3;

export class DebugSession implements CommandContext {
  readonly target: DebugTarget;
  readonly cursor: DebugCursor;
  /** The line debugger, which shares the cursor's position. The caller must close it. */
  readonly lines: LineDebugger;
  readonly style: LineStyle;
  readonly branches = new Map<string, Branch>();
  /** The last command line if it was a navigation command, otherwise empty. */
  #lastNavigation = '';

  /** Executes the run once. `width` returns the current maximum line length. */
  constructor(target: DebugTarget, hasColor: boolean, width: () => number) {
    this.target = target;
    this.cursor = new DebugCursor(new Timeline(target.scenario, target.seed, target));
    this.lines = new LineDebugger(target, this.cursor);
    const { nodes } = this.cursor.model;
    this.style = {
      palette: createPalette(hasColor),
      get width() {
        return width();
      },
      nodeNames: nodes.names,
      describe: nodes.describePayload,
    };
  }

  /** Moves to the event that the report says to look at. Returns the lines to print before the first prompt. */
  open(): string[] {
    const { cursor, target } = this;
    const { violation } = cursor.timeline;
    const explanation = this.moveToFocus('type `violation`');
    return [
      `${printable(nameTarget(target))}: ${cursor.eventCount} events.`,
      ...(violation === undefined ? ['No property was violated in this run.'] : []),
      // If the debugger opens at the violation, `showPosition` already prints it.
      ...(violation !== undefined && cursor.focus !== undefined ? describeViolation(violation, this) : []),
      ...this.describeChanges(),
      ...explanation,
      ...showPosition(this),
    ];
  }

  /**
   * Moves to the report's `look at` location, or to the violation if there isn't one. All front ends open there.
   * Returns sentences that explain the position. `toViolation` says how to get to the violation, as in `press v`. If
   * the run has no violation, the debugger stays at the start.
   */
  moveToFocus(toViolation: string, story = this.target.story): string[] {
    const { cursor } = this;
    const { violation } = cursor.timeline;
    if (violation === undefined) return [];
    const { focus } = story ?? reportedStoryOf(cursor.model, this.target);
    const isSameEvent = focus?.eventIndex === violation.eventIndex;
    cursor.moveTo(violation.eventIndex);
    if (focus === undefined || (isSameEvent && (focus.handler ?? focus.place) === undefined)) return [];
    cursor.moveToFocus(focus);
    const where = isSameEvent ? 'the end of this event' : `event ${violation.eventIndex}`;
    return [`The report points at event ${focus.eventIndex}. To go to the violation at ${where}, ${toViolation}.`];
  }

  /**
   * Moves to the first line of the handler that the failure report points to under `look at`, and shows it. Returns
   * undefined if there is no such handler to step into, or if the report already names a source line.
   */
  enterHandler(): Promise<CommandAnswer> | undefined {
    const { cursor, lines, style } = this;
    if (!lines.needsFocusLine) return undefined;
    return this.#answerLater(lines.goToFocus().then(() => showFocusedLine(cursor, style)));
  }

  /** Returns sentences about what has changed since the failure was saved. */
  describeChanges(): string[] {
    const { savedViolation: saved, changedSources: files = [] } = this.target;
    const { violation } = this.cursor.timeline;
    const { error } = this.style.palette;
    const names = printable(listNames(files, MAX_CHANGED_FILES));
    const changes =
      files.length === 0 ? [] : [`${error('The source has changed since the failure was saved:')} ${names}.`];
    if (!saved || (violation?.property === saved.property && violation.eventIndex === saved.eventIndex)) return changes;
    const recorded = `${printable(saved.property)} at event ${saved.eventIndex}`;
    const difference = `${error('This run differs from the failure file:')} the file recorded ${recorded}.`;
    return [...changes, difference, 'The code has changed since the failure was saved.'];
  }

  prompt(): string {
    return this.style.palette.strong(`(${this.cursor.position}) `);
  }

  execute(line: string): CommandAnswer {
    const [name, ...words] = splitWords(line);
    if (name === undefined) return { lines: [] };
    try {
      const command = parseCommand(name);
      const extra = words[maxWordsOf(command)];
      if (extra !== undefined) throw new CommandError(`unexpected word '${extra}'; usage: ${command.usage}`);
      this.#lastNavigation = command.repeats || NAVIGATION.includes(command) ? line : '';
      const lines = command.run(this, words, line);
      return Array.isArray(lines) ? { lines, isEnd: command === quit } : { lines: [], later: this.#answerLater(lines) };
    } catch (error) {
      return this.#refuse(error);
    }
  }

  #answerLater(output: Promise<string[]>): Promise<CommandAnswer> {
    return output.then((lines) => ({ lines })).catch((error) => this.#refuse(error));
  }

  #refuse(error: unknown): CommandAnswer {
    if (![CommandError, ChangeError, LineError, UnknownNameError].some((type) => error instanceof type)) throw error;
    this.#lastNavigation = '';
    const message = error instanceof LineError ? printable(error.message) : (error as Error).message;
    return { lines: [`${this.style.palette.error('error:')} ${message}`], isInvalid: true };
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
    const candidates = words.length <= 1 ? COMMAND_NAMES : findCommand(words[0]!)?.complete?.(this, words.slice(1));
    return [(candidates ?? []).filter((candidate) => candidate.startsWith(started)), started];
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
