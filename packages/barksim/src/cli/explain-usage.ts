/** Rewrites argument parser errors so that they say what was expected. */
import { unknownName, UsageError } from '@barksim/project';
import { didYouMean } from '@barksim/sim-core';
import { nameOfCommand, type ListedCommand } from './command.ts';

/** Turns a yargs `message` into a UsageError. `args` is what the user typed. All `commands` must be loaded. */
export function explainUsage(message: string, args: readonly string[], commands: readonly ListedCommand[]): UsageError {
  const names = commands.map(nameOfCommand);
  const typed = args.find((word) => !word.startsWith('-'));
  if (typed === undefined && args.length > 0)
    return new UsageError(`unexpected ${args[0]}: expected a command, --help or --version`);
  if (typed === undefined)
    return new UsageError(`missing command: expected one of ${names.join(', ')}; see \`barksim --help\``);
  const command = commands.find((candidate) => nameOfCommand(candidate) === typed);
  if (command !== undefined) return new UsageError(explainArguments(message, args, command, commands));
  return unknownName('command', typed, names);
}

function explainArguments(
  message: string,
  args: readonly string[],
  command: ListedCommand,
  commands: readonly ListedCommand[],
): string {
  const usage = `usage: \`barksim ${command.usage}\``;
  const help = `see \`barksim ${nameOfCommand(command)} --help\``;
  const [, unknown] = /^Unknown arguments?: ([^,]+)/.exec(message) ?? [];
  if (unknown !== undefined) {
    const option = args.find((word) => /^-+/.test(word) && word.replace(/^-+/, '').split('=')[0] === unknown);
    if (option === undefined) return `unexpected argument ${JSON.stringify(unknown)}; ${usage} [options]`;
    const owners = commands.filter(({ options = {} }) => Object.hasOwn(options, unknown)).map(nameOfCommand);
    if (owners.length > 0) return `--${unknown} only works with ${owners.join(', ')}; ${help}`;
    const near = didYouMean(unknown, Object.keys(command.options ?? {})).replaceAll(/(mean | or )/g, '$1--');
    return `unknown option ${option.split('=')[0]} for ${nameOfCommand(command)}${near || `; ${help}`}`;
  }
  if (message.startsWith('Not enough non-option arguments'))
    return `missing ${Object.keys(command.positionals ?? {})[0]}; ${usage}`;
  const [, name, given, choices] = /^Invalid values:\s+Argument: (\S+), Given: (.*), Choices: (.*)/.exec(message) ?? [];
  if (name !== undefined) return `invalid --${name} ${given}: expected one of ${choices!.replaceAll('"', '')}`;
  const problem = message
    .replace(/^Not enough arguments following: (\S+)$/, '--$1 needs a value')
    .replace(/^Arguments (\S+) and (\S+) are mutually exclusive$/, '--$1 cannot be used with --$2')
    .replace(/^(?:Missing dependent arguments|Implications failed):\s+(\S+) -> (\S+).*/s, '--$1 needs --$2');
  return `${problem}; ${help}`;
}
