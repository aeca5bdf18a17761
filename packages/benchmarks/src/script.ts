/** Argument parsing, error reporting and table output for this package's commands. */
import fs from 'node:fs';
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

/** Prints why a result is wrong, and sets the exit status to 1. */
export function fail(message: string): void {
  console.error(message);
  process.exitCode = 1;
}

/** Prints an error that prevented a measurement, and sets the exit status that barksim uses for harness errors. */
export function reportError(error: unknown): void {
  console.error((error as Error).message);
  process.exitCode = 3;
}

/** A command-line option. Its default determines whether it is a flag, an integer or a string. */
interface Option<Value = unknown> {
  readonly default: Value;
  readonly describe: string;
  /** The lowest valid integer. Default: 1. */
  readonly min?: number;
}

/** Parses the command line. `names` are the positional arguments. Exits after `--help` or invalid input. */
export function readArguments<Values extends object>(
  usage: string,
  table: { readonly [Name in keyof Values]: Option<Values[Name]> },
): Values & { readonly names: string[] } {
  const entries = Object.entries<Option>(table);
  const options: ParseArgsConfig['options'] = { help: { type: 'boolean' } };
  let help = `usage: ${usage}`;
  for (const [name, option] of entries) {
    options[name] = { type: typeof option.default === 'boolean' ? 'boolean' : 'string' };
    help += `\n  --${name.padEnd(12)}${option.describe}${option.default ? ` (default: ${option.default})` : ''}`;
  }
  try {
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    if (values['help'] === true) {
      console.log(help);
      process.exit();
    }
    const parsed = entries.map(([name, option]) => [name, parseValue(name, values[name], option)]);
    return { ...Object.fromEntries(parsed), names: positionals };
  } catch (error) {
    return refuse(`${(error as Error).message}\n${help}`);
  }
}

function parseValue(name: string, typed: unknown, { default: fallback, min = 1 }: Option): unknown {
  if (typeof typed !== 'string' || typeof fallback !== 'number') return typed ?? fallback;
  if (/^\d{1,8}$/.test(typed) && Number(typed) >= min) return Number(typed);
  throw new Error(`invalid --${name} "${typed}": expected an integer from ${min} to 99999999`);
}

/** Exits unless the value of `--checkout` is the root of a built checkout. */
export function requireBuilt(checkout: string): void {
  if (!fs.existsSync(`${checkout}/packages/barksim/bundle`))
    refuse(`invalid --checkout "${checkout}": expected a barksim checkout built with \`npm run build\``);
}
