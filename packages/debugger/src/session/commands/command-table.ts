/** The list of all commands. Also defines `help` and `quit`. */
import { didYouMean } from '@barksim/sim-core';
import { CommandError, nameOfCommand, type Command } from '../command.ts';
import { BRANCHES } from './branches.ts';
import { CALLS } from './calls.ts';
import { CAUSES } from './causes.ts';
import { history } from './history.ts';
import { disk, INSPECTION } from './inspection.ts';
import { LINES } from './lines.ts';
import { NAVIGATION } from './navigation.ts';
import { query } from './query.ts';
import { TEXT } from './text.ts';

/** `DebugSession` ends the session after this command. */
export const quit: Command = { usage: 'quit', shortForms: ['q', 'exit'], summary: 'end the session', run: () => [] };

const help: Command = {
  usage: 'help [command]',
  shortForms: ['?'],
  summary: 'list all commands, or explain one',
  examples: ['help', 'help next'],
  run({ style, cursor }, [name]) {
    if (name === undefined) return listCommands(style.palette.strong);
    const { usage, summary, shortForms, details = [], examples = [usage] } = parseCommand(name);
    const lines = [summary, ...details];
    if (shortForms !== undefined) lines.push(`short forms: ${shortForms.join(', ')}`);
    lines.push(`examples: ${examples.join('; ')}`);
    if (usage.includes('<node | kind | type>'))
      lines.push(...Object.entries(cursor.vocabulary).map(([title, words]) => `${title}: ${words.join(', ')}`));
    return [style.palette.strong(usage), ...lines.map((line) => `  ${line}`)];
  },
  complete: () => COMMAND_NAMES,
};

const GROUPS: Readonly<Record<string, readonly Command[]>> = {
  navigation: NAVIGATION,
  lines: LINES,
  inspection: [...INSPECTION, ...CAUSES, ...CALLS, ...TEXT, disk, query, history],
  branches: BRANCHES,
  session: [help, quit],
};
const COMMANDS = Object.values(GROUPS).flat();
export const COMMAND_NAMES = COMMANDS.map(nameOfCommand);

export function findCommand(name: string): Command | undefined {
  return COMMANDS.find((command) => nameOfCommand(command) === name || command.shortForms?.includes(name));
}

export function parseCommand(name: string): Command {
  const command = findCommand(name);
  if (command !== undefined) return command;
  const advice = didYouMean(name, COMMAND_NAMES) || '; type `help` to list all commands';
  throw new CommandError(`unknown command '${name}'${advice}`);
}

function listCommands(heading: (text: string) => string): string[] {
  const width = Math.max(...COMMANDS.map((command) => titleOf(command).length));
  const rowOf = (command: Command): string => `  ${titleOf(command).padEnd(width)}  ${command.summary}`;
  return Object.entries(GROUPS).flatMap(([group, commands]) => [heading(group), ...commands.map(rowOf)]);
}

function titleOf({ usage, shortForms }: Command): string {
  return shortForms === undefined ? usage : `${usage} (${shortForms.join(', ')})`;
}
