/** Defines what a command looks like. Its options use the yargs format and determine the type of its arguments. */
import type { InferredOptionTypes, Options } from 'yargs';
import { UsageError } from '@barksim/project';
import type { ExitStatus } from '../exit-status.ts';
import { parseValue } from '../input/option-values.ts';
import type { Terminal } from '../output/terminal.ts';
import type { Catalog } from '../project/catalog.ts';

export interface CommandContext extends Catalog {
  readonly terminal: Terminal;
  /** Whether campaigns without `--workers` run in the command's own thread, to save a worker's warm-up time. */
  readonly prefersThisThread: boolean;
}

/** A CLI subcommand as listed in `--help`, before its module is loaded. */
export interface CommandEntry {
  /** The command's name and arguments in yargs syntax, such as `run <scenario>`. */
  readonly usage: string;
  readonly summary: string;
  /** Imports the command's module, which loads a large part of barksim. */
  load(): Promise<Command>;
}

/** A subcommand's `--help` entry, plus its options and handler if its module is loaded. */
export type ListedCommand = CommandEntry & Partial<Command>;

export function nameOfCommand({ usage }: CommandEntry): string {
  return usage.split(' ')[0] as string;
}

type OptionTable = Readonly<Record<string, Options>>;

/** A loaded command. An option with `coerce` (a parser from `option-values.ts`) takes a value and can omit `type`. */
export interface Command<Positionals extends OptionTable = OptionTable, Own extends OptionTable = OptionTable> {
  /** The positional arguments that appear in `usage`. */
  readonly positionals?: Positionals;
  readonly options: Own;
  readonly examples: readonly (readonly [command: string, meaning: string])[];
  execute(
    context: CommandContext,
    args: InferredOptionTypes<Positionals> & InferredOptionTypes<Own>,
  ): Promise<ExitStatus> | ExitStatus;
}

/** Defines a command, inferring the argument type for `execute` from its options. */
export function defineCommand<const Positionals extends OptionTable, const Own extends OptionTable>(
  command: Command<Positionals, Own>,
): Command {
  return command as Command;
}

/** Adds validation to a yargs option. Non-boolean options require a value, and only arrays can be repeated. */
export function completeOption(name: string, option: Options): Options {
  if (option.type === 'boolean') return option;
  const parse = (typed: unknown): unknown => {
    if (typed === false) throw new UsageError(`unknown option --no-${name}: --${name} takes a value`);
    return parseValue(`--${name}`, String(typed), option.coerce ?? String);
  };
  const coerce = (typed: unknown): unknown => {
    if (!Array.isArray(typed)) return parse(typed);
    if (option.array === true) return typed.map(parse);
    throw new UsageError(`--${name} was given ${typed.length} times, but can only be used once`);
  };
  return { type: 'string', requiresArg: true, ...option, coerce };
}

/** Throws UsageError for a flag such as `--bail=yes`, because yargs reads every value except `true` as false. */
export function checkFlagValues(args: readonly string[], options: OptionTable = {}): void {
  for (const word of args) {
    if (word === '--') return;
    const [, name = '', value] = /^--([^=]+)=(.*)/.exec(word) ?? [];
    if (options[name]?.type === 'boolean' && value !== 'true' && value !== 'false')
      throw new UsageError(`invalid --${name} ${JSON.stringify(value)}: expected true, false or no value`);
  }
}

/**
 * Throws UsageError if any of the options was passed. Use it for conflicts that yargs can't detect, such as an option
 * that is valid with a program file but not with a scenario.
 */
export function refuseOptions<Args>(args: Args, names: readonly (keyof Args & string)[], problem: string): void {
  const given = names.find((name) => args[name] !== undefined);
  if (given !== undefined) throw new UsageError(`--${given} ${problem}`);
}
