/** Parses the command line, runs the chosen command and prints any errors. */
import fs from 'node:fs';
import yargs, { type Arguments, type Argv } from 'yargs';
import {
  HarnessError,
  InterruptedError,
  isDivergenceError,
  isTimeoutError,
  isUsageError,
  UndecidedFailureError,
  UsageError,
  withinProject,
  type Project,
} from '@barksim/project';
import { findUserErrorLocation } from '@barksim/sim-core/built-in-sources';
import { withCheckedOutput } from './cli/checked-output.ts';
import {
  checkFlagValues,
  completeOption,
  nameOfCommand,
  type CommandEntry,
  type ListedCommand,
} from './cli/command.ts';
import { explainUsage } from './cli/explain-usage.ts';
import { EXIT, type ExitStatus } from './exit-status.ts';
import { print, printError, printHarnessError, printJson, printProblem, type Terminal } from './output/terminal.ts';
import type { BuiltInScenarios } from './project/catalog.ts';

// The bundle keeps its own record of the current project, so in-process callers need its copy of this function.
export { withinProject };

/** The commands, grouped under their `--help` headings. */
const GROUPS: Readonly<Record<string, readonly CommandEntry[]>> = {
  'Find bugs': [
    {
      usage: 'init',
      summary: 'Create a scenario and a CI workflow for your service',
      load: async () => (await import('./commands/init.ts')).initCommand,
    },
    {
      usage: 'record [command..]',
      summary: 'Record the requests your service receives while a command runs',
      load: async () => (await import('./commands/record.ts')).recordCommand,
    },
    {
      usage: 'list',
      summary: 'List scenarios, known bugs and kinds of faults',
      load: async () => (await import('./commands/list/list.ts')).listCommand,
    },
    {
      usage: 'run <scenario..>',
      summary: 'Run a scenario (or one or more programs) with a single seed',
      load: async () => (await import('./commands/run.ts')).runCommand,
    },
    {
      usage: 'fuzz <scenario..>',
      summary: 'Run many seeds and save the failures',
      load: async () => (await import('./commands/fuzz/fuzz.ts')).fuzzCommand,
    },
    {
      usage: 'merge <directories..>',
      summary: 'Combine the results of `fuzz --shard` jobs into one report',
      load: async () => (await import('./commands/merge.ts')).mergeCommand,
    },
    {
      usage: 'explore <scenario>',
      summary: 'Try every order of events in a small cluster',
      load: async () => (await import('./commands/explore/explore.ts')).exploreCommand,
    },
  ],
  'Understand a failure': [
    {
      usage: 'replay <file>',
      summary: 'Run a saved failure again',
      load: async () => (await import('./commands/replay/replay.ts')).replayCommand,
    },
    {
      usage: 'shrink <file>',
      summary: 'Find a smaller run with the same failure',
      load: async () => (await import('./commands/shrink.ts')).shrinkCommand,
    },
    {
      usage: 'debug [target..]',
      summary: 'Step forward and back through a run, in the terminal or an editor',
      load: async () => (await import('./commands/debug/debug.ts')).debugCommand,
    },
    {
      usage: 'view <target..>',
      summary: 'Export a run as an HTML page, or a failure as a diagram or trace',
      load: async () => (await import('./commands/view.ts')).viewCommand,
    },
    {
      usage: 'check <file>',
      summary: 'Check a recorded history for linearizability or isolation anomalies',
      load: async () => (await import('./commands/check.ts')).checkCommand,
    },
  ],
  Learn: [
    {
      usage: 'learn [topic]',
      summary: 'Learn distributed systems through short exercises and demonstrations',
      load: async () => (await import('./commands/learn/learn.ts')).learnCommand,
    },
    {
      usage: 'gallery [entry]',
      summary: 'Reproduce real bugs and well-known outages',
      load: async () => (await import('./commands/gallery/gallery.ts')).galleryCommand,
    },
  ],
};

/** The program name in help text and errors. Commands meant for copying use `Terminal.commandName` instead. */
const PROGRAM = 'barksim';

const HEADER = `$0: test distributed systems under faults, and replay every failure

Usage: $0 <command> [options]`;

/** The command list for `--help`. It goes in the epilogue, because yargs can't group commands under headings. */
const COMMAND_TABLE = Object.entries(GROUPS)
  .flatMap(([heading, entries]) => [
    `${heading}:`,
    ...entries.map((each) => `  ${nameOfCommand(each)}  \t${each.summary}`),
    '',
  ])
  .join('\n');

const FOOTER = `Start with \`$0 init\`. For options, see \`$0 <command> --help\`.
Exit status: 0 pass, 1 violation, 2 usage error, 3 harness error or nondeterminism, 4 inconclusive, 130 interrupted.`;

/** Matches an `--env` value copied from a printed command, in which credentials are masked. */
const MASKED_VARIABLE = /^--env[=\n]([^=\s]+)=.*\*{4}/m;

export interface CommandLine {
  /** The arguments after the program name. */
  readonly args: readonly string[];
  readonly project: Project;
  readonly terminal: Terminal;
  /** Whether `fuzz` defaults to this thread instead of workers. Speeds up tests that run many commands. */
  readonly prefersThisThread?: boolean;
}

/** Runs the command and returns the exit status. A process can run any number of commands, one at a time. */
export function runCommandLine(line: CommandLine): Promise<ExitStatus> {
  return withCheckedOutput(line.terminal, () => withinProject(line.project, () => runCommand(line)));
}

async function loadBuiltIn(): Promise<BuiltInScenarios> {
  const { scenarios } = await import('@barksim/scenarios');
  return { scenarios, url: import.meta.resolve('@barksim/scenarios') };
}

async function runCommand(line: CommandLine): Promise<ExitStatus> {
  const { args, project, terminal, prefersThisThread = false } = line;
  const context = { project, terminal, prefersThisThread, loadBuiltIn };
  let status: ExitStatus = EXIT.pass;
  try {
    const chosen = await chooseCommand(line);
    status = (await chosen?.command.execute!(context, chosen.parsed)) ?? status;
  } catch (error) {
    return reportError(line, error);
  }
  const [, masked] = MASKED_VARIABLE.exec(args.join('\n')) ?? [];
  if (status !== EXIT.pass || masked === undefined) return status;
  printError(
    terminal,
    `barksim: ${masked} is masked with **** in --env, so the run may differ from the original. Pass its real value`,
  );
  return EXIT.inconclusive;
}

/** Thrown to break out of yargs. If a handler returns normally, yargs spends 0.1 s laying out the help text. */
class ParsingFinished extends Error {}

interface ChosenCommand {
  readonly command: ListedCommand;
  readonly parsed: Arguments;
}

/** Invalid arguments, as yargs describes them. */
class ParserError extends Error {}

/** Parses the arguments. Returns undefined after `--help` or `--version`, and throws UsageError on invalid input. */
async function chooseCommand(line: CommandLine): Promise<ChosenCommand | undefined> {
  const args = line.args[0] === 'help' ? [...line.args.slice(1), '--help'] : line.args;
  const entries = Object.values(GROUPS).flat();
  // The parser can only choose a command that is named in the arguments, so don't wait for the others to load.
  const commands: ListedCommand[] = await Promise.all(
    entries.map(async (entry) => (args.includes(nameOfCommand(entry)) ? load(entry) : entry)),
  );
  const parser = createParser(line.terminal);
  let chosen: ChosenCommand | undefined;
  for (const command of commands) {
    const choose = (parsed: Arguments): never => {
      checkFlagValues(args, command.options);
      chosen = { command, parsed };
      throw new ParsingFinished();
    };
    // Pass no description, because the epilogue lists the commands.
    parser.command(command.usage, false, (own) => addOptions(own, command), choose);
  }
  try {
    await parser.parseAsync([...args], {}, (_error, _parsed, output) => {
      if (output !== '') print(line.terminal, output);
    });
  } catch (error) {
    if (error instanceof ParserError) throw explainUsage(error.message, args, await Promise.all(entries.map(load)));
    if (!(error instanceof ParsingFinished)) throw error;
  }
  return chosen;
}

function reportError({ args, terminal }: CommandLine, error: unknown): ExitStatus {
  if (error instanceof InterruptedError) {
    printError(terminal, 'barksim: interrupted');
    return EXIT.interrupted;
  }
  if (isUsageError(error)) {
    printProblem(terminal, error.message);
    return error instanceof UndecidedFailureError ? EXIT.inconclusive : EXIT.usage;
  }
  if (isDivergenceError(error)) {
    printError(terminal, `barksim: ${error.message}`);
    return EXIT.harness;
  }
  const { message, cause, result } =
    error instanceof HarnessError ? error : new HarnessError('internal error', error, {});
  if (isTimeoutError(cause)) {
    printProblem(terminal, `${message}: ${cause.message}`);
    if (args.includes('--json')) printJson(terminal, { ...result, error: cause.message });
    return EXIT.inconclusive;
  }
  const location = findUserErrorLocation(cause);
  if (location !== undefined) {
    printProblem(terminal, `${String(cause)} (at ${location})`);
    return EXIT.usage;
  }
  const text = printHarnessError(terminal, message, cause);
  if (args.includes('--json')) printJson(terminal, { ...result, error: text });
  return EXIT.harness;
}

async function load(entry: CommandEntry): Promise<ListedCommand> {
  return { ...entry, ...(await entry.load()) };
}

function createParser(terminal: Terminal): Argv {
  const { version } = JSON.parse(fs.readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
  const howToStart =
    terminal.commandName === PROGRAM ? '' : `To run ${PROGRAM} here, type \`${terminal.commandName}\`.\n`;
  return yargs()
    .scriptName(PROGRAM)
    .usage(HEADER)
    .locale('en')
    .parserConfiguration({ 'camel-case-expansion': false, 'dot-notation': false, 'parse-positional-numbers': false })
    .exitProcess(false)
    .version(version)
    .help()
    .alias('help', 'h')
    .hide('help')
    .hide('version')
    .wrap(terminal.width)
    .epilogue(`${COMMAND_TABLE}\n${howToStart}${FOOTER}`)
    .strict()
    .demandCommand(1, '')
    .fail((message: string | null, error: Error | undefined) => {
      if (error !== undefined && error.name !== 'YError') throw error;
      // yargs keeps only the message of an error that `coerce` throws.
      if (error !== undefined && /(?:^| )--/.test(error.message)) throw new UsageError(error.message);
      throw new ParserError(message ?? error?.message);
    });
}

function addOptions(
  parser: Argv,
  { usage, summary, positionals = {}, options = {}, examples = [] }: ListedCommand,
): void {
  parser.usage(`$0 ${usage}\n\n${summary}`);
  for (const [name, { describe = '', demandOption }] of Object.entries(positionals)) {
    // Without `default`, the help shows `[]` for a required list. Without nargs, yargs turns `-` into an empty string.
    parser
      .positional(name, { type: 'string', describe, ...(demandOption === true && { default: undefined }) })
      .nargs(name, 1);
  }
  for (const [name, option] of Object.entries(options))
    parser.option(name, { group: 'Options:', ...completeOption(name, option) });
  // Avoid yargs' `example()`, whose two columns are too narrow for these commands.
  const lines = examples.flatMap(([command, meaning]) => [`  # ${meaning}`, `  ${command.replace('$0', PROGRAM)}`]);
  if (lines.length > 0) parser.epilogue(['Examples:', ...lines].join('\n'));
}
