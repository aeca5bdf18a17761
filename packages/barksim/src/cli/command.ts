/** The interface of a command. Its options are those of yargs, and determine the type of its arguments. */
import type { InferredOptionTypes, Options } from 'yargs';
import { UsageError } from '@barksim/project';
import type { ExitStatus } from '../exit-status.ts';
import { parseValue } from '../input/option-values.ts';
import type { Terminal } from '../output/terminal.ts';
import type { Catalog } from '../project/catalog.ts';

export interface CommandContext extends Catalog {
  readonly terminal: Terminal;
  /** Whether a campaign runs in this thread unless it has `--workers`. A new thread would first have to warm up. */
  readonly prefersThisThread: boolean;
}

/** A line in the table of all commands. */
export interface CommandEntry {
  /** The name and the argument in the syntax of yargs: `run <scenario>`. */
  readonly usage: string;
  readonly summary: string;
  /** Imports the command's module, which loads a large part of barksim. */
  load(): Promise<Command>;
}

/** An entry, together with the command if its module is loaded. */
export type ListedCommand = CommandEntry & Partial<Command>;

export function nameOfCommand({ usage }: CommandEntry): string {
  return usage.split(' ')[0] as string;
}

type OptionTable = Readonly<Record<string, Options>>;

/** An option with `coerce` takes a value, and needs no `type`. `coerce` is a parser of `option-values.ts`. */
export interface Command<Positionals extends OptionTable = OptionTable, Own extends OptionTable = OptionTable> {
  /** The arguments in `usage`. */
  readonly positionals?: Positionals;
  readonly options: Own;
  readonly examples: readonly (readonly [command: string, meaning: string])[];
  execute(
    context: CommandContext,
    args: InferredOptionTypes<Positionals> & InferredOptionTypes<Own>,
  ): Promise<ExitStatus> | ExitStatus;
}

/** Infers the type of the arguments of `execute`. */
export function defineCommand<const Positionals extends OptionTable, const Own extends OptionTable>(
  command: Command<Positionals, Own>,
): Command {
  return command as Command;
}

/** Completes an option for yargs: it needs a value, and only an array can be repeated. */
export function completeOption(name: string, option: Options): Options {
  if (option.type === 'boolean') return option;
  const parse = (typed: unknown): unknown => {
    if (typed === false) throw new UsageError(`unknown option --no-${name}: --${name} takes a value`);
    return parseValue(`--${name}`, String(typed), option.coerce ?? String);
  };
  const coerce = (typed: unknown): unknown => {
    if (!Array.isArray(typed)) return parse(typed);
    if (option.array === true) return typed.map(parse);
    throw new UsageError(`--${name} is given ${typed.length} times: expected one`);
  };
  return { type: 'string', requiresArg: true, ...option, coerce };
}

/** Throws UsageError if one of the options is given. For modes that depend on an argument, which yargs cannot check. */
export function refuseOptions<Args>(args: Args, names: readonly (keyof Args & string)[], problem: string): void {
  const given = names.find((name) => args[name] !== undefined);
  if (given !== undefined) throw new UsageError(`--${given} ${problem}`);
}
