/** Argument parsing and table output for this package's commands. */
import { parseArgs, type ParseArgsConfig } from 'node:util';
import { didYouMean } from '@barksim/sim-core';

export function markdownRow(cells: readonly (string | number)[]): string {
  return `| ${cells.join(' | ')} |`;
}

/** Formats a Markdown table as an array of lines. */
export function markdown(head: readonly string[], body: readonly (readonly string[])[]): string[] {
  return [head, head.map(() => '---'), ...body].map(markdownRow);
}

/** Returns the names that the user typed, defaulting to all known names. Exits if a name is unknown. */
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

/** Prints a usage error and exits with status 2. */
export function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

/** Parses the command line. Prints `usage` and exits if it is invalid. */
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

/** Parses an integer option. Exits if it is invalid. */
export function parseCount(option: string, typed: string, min = 1): number {
  if (!/^\d{1,8}$/.test(typed) || Number(typed) < min)
    refuse(`invalid --${option} "${typed}": expected an integer from ${min} to 99999999`);
  return Number(typed);
}
