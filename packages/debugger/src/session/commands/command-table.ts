/** The list of all commands. Also defines `help` and `quit`. */
import { didYouMean } from '@barksim/sim-core';
import { CommandError, type Command } from '../command.ts';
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
export const quit: Command = {
  names: ['quit', 'q', 'exit'],
  usage: 'quit',
  maxWords: 0,
  group: 'session',
  summary: 'end the session',
  details: [],
  examples: ['quit'],
  run() {
    return [];
  },
};

const help: Command = {
  names: ['help', '?'],
  usage: 'help [command]',
  maxWords: 1,
  group: 'session',
  summary: 'list all commands, or explain one',
  details: [],
  examples: ['help', 'help next'],
  run({ style, cursor }, words) {
    const name = words[0];
    if (name === undefined) return listCommands(style.palette.strong);
    const command = findCommand(name);
    const lines = [
      style.palette.strong(command.usage),
      `  ${command.summary}`,
      ...command.details.map((line) => `  ${line}`),
    ];
    const short = command.names.slice(1);
    if (short.length > 0) lines.push(`  short forms: ${short.join(', ')}`);
    lines.push(`  examples: ${command.examples.join('; ')}`);
    if (command.usage.includes('<node | kind | type>')) {
      const { nodes, kinds, types } = cursor.vocabulary;
      lines.push(`  nodes: ${nodes.join(', ')}`, `  kinds: ${kinds.join(', ')}`, `  types: ${types.join(', ')}`);
    }
    return lines;
  },
  complete: () => COMMANDS.map(({ names }) => names[0]),
};

export const COMMANDS: readonly Command[] = [
  ...NAVIGATION,
  ...LINES,
  ...INSPECTION,
  ...CAUSES,
  ...CALLS,
  ...TEXT,
  disk,
  query,
  history,
  ...BRANCHES,
  help,
  quit,
];

/** Looks up a command by name or short form. Throws CommandError if there is none. */
export function findCommand(name: string): Command {
  const command = COMMANDS.find(({ names }) => names.includes(name));
  if (command !== undefined) return command;
  const meant = didYouMean(
    name,
    COMMANDS.map(({ names }) => names[0]),
  );
  throw new CommandError(`unknown command '${name}'${meant || '; type help to list all commands'}`);
}

function listCommands(heading: (text: string) => string): string[] {
  const width = Math.max(...COMMANDS.map((command) => titleOf(command).length));
  const lines: string[] = [];
  for (const group of ['navigation', 'lines', 'inspection', 'branches', 'session'] as const) {
    lines.push(heading(group));
    for (const command of COMMANDS) {
      if (command.group === group) lines.push(`  ${titleOf(command).padEnd(width)}  ${command.summary}`);
    }
  }
  return lines;
}

function titleOf({ usage, names }: Command): string {
  const short = names.slice(1);
  return short.length === 0 ? usage : `${usage} (${short.join(', ')})`;
}
