/** Rewrites an error of the argument parser, so that it says what was expected. */
import { didYouMean } from '@barksim/sim-core';
import { nameOfCommand, type ListedCommand } from '../commands/command.ts';

/** `message` is the parser's own. `args` are the arguments that the user typed. */
export function explainUsage(
  message: string,
  args: readonly string[],
  commands: readonly ListedCommand[],
  programName: string,
): string {
  const names = commands.map(nameOfCommand);
  const typed = args.find((word) => !word.startsWith('-'));
  if (typed === undefined) return `missing command: expected one of ${names.join(', ')}; see \`${programName} --help\``;
  const command = commands.find((candidate) => nameOfCommand(candidate) === typed);
  if (command === undefined) {
    return `unknown command ${JSON.stringify(typed)}${didYouMean(typed, names) || `: expected one of ${names.join(', ')}`}`;
  }
  const usage = `usage: \`${programName} ${command.usage}\``;
  const [, unknown] = /^Unknown arguments?: ([^,]+)/.exec(message) ?? [];
  if (unknown !== undefined) {
    const isOption = args.some((word) => /^-+/.test(word) && word.replace(/^-+/, '').split('=')[0] === unknown);
    return isOption
      ? unknownOption(unknown, command, programName)
      : `unexpected argument ${JSON.stringify(unknown)}; ${usage} [options]`;
  }
  const [, valueless] = /^Not enough arguments following: (.+)$/.exec(message) ?? [];
  if (valueless !== undefined) return `--${valueless} needs a value; ${seeHelp(command, programName)}`;
  if (message.startsWith('Not enough non-option arguments')) return `missing ${command.positional?.[0]}; ${usage}`;
  return `${message}; ${seeHelp(command, programName)}`;
}

function unknownOption(name: string, command: ListedCommand, programName: string): string {
  const near = didYouMean(name, Object.keys(command.options ?? {})).replaceAll(/(mean | or )/g, '$1--');
  return `unknown option --${name} for ${nameOfCommand(command)}${near || `; ${seeHelp(command, programName)}`}`;
}

function seeHelp(command: ListedCommand, programName: string): string {
  return `see \`${programName} ${nameOfCommand(command)} --help\``;
}
