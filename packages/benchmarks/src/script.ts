/** Argument parsing and table output for this package's commands. */
import { parseArgs, type ParseArgsConfig } from 'node:util';
import { didYouMean } from '@barksim/sim-core';

export function markdownRow(cells: readonly (string | number)[]): string {
  return `| ${cells.join(' | ')} |`;
}

/** Returns the lines of a table. */
export function markdown(head: readonly string[], body: readonly (readonly string[])[]): string[] {
  return [head, head.map(() => '---'), ...body].map(markdownRow);
}

/** Returns the names that the user typed, or all the known ones if there are none. Exits if a name is unknown. */
export function chooseNames(noun: string, typed: readonly string[], known: readonly string[]): readonly string[] {
  const unknown = typed.find((name) => !known.includes(name));
  if (unknown === undefined) return typed.length > 0 ? typed : known;
  const hint = didYouMean(unknown, known) || `: expected one of ${known.join(', ')}`;
  return refuse(`unknown ${noun} "${unknown}"${hint}`);
}

/** Like `chooseNames`, but returns the bugs themselves. */
export function chooseBugs<Bug extends { name: string }>(typed: readonly string[], bugs: readonly Bug[]): Bug[] {
  const known = bugs.map(({ name }) => name);
  return chooseNames('bug', typed, known).map((name) => bugs[known.indexOf(name)]!);
}

/** Ends the script because of invalid arguments. */
export function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

/** Parses the command line. Ends the script with `usage` if it is invalid. */
export function readArguments<Config extends ParseArgsConfig>(
  config: Config,
  usage: string,
): ReturnType<typeof parseArgs<Config>> {
  try {
    return parseArgs(config);
  } catch (error) {
    return refuse(`${(error as Error).message}\n${usage}`);
  }
}

/** Returns the value of an option that is a count. Ends the script if it is invalid. */
export function parseCount(option: string, typed: string, least = 1): number {
  if (!/^\d{1,8}$/.test(typed) || Number(typed) < least)
    refuse(`invalid --${option} "${typed}": expected an integer from ${least} to 99999999`);
  return Number(typed);
}
