/** The command line: chooses and runs a command, and prints its errors. */
import yargs from 'yargs';
import { printable } from '@barksim/debugger';
import type { Catalog } from './catalog.ts';
import {
  nameOfCommand,
  textOption,
  type CommandEntry,
  type ListedCommand,
  type TypedOptions,
} from './commands/command.ts';
import { EXIT, type ExitStatus } from './exit-status.ts';
import { explainUsage } from './input/explain-usage.ts';
import { withCheckedOutput } from './output/checked-output.ts';
import { printError, printHarnessError, type Terminal } from './output/terminal.ts';
import { UsageError } from './usage-error.ts';

const COMMANDS: readonly CommandEntry[] = [
  {
    usage: 'init',
    summary: 'Add a first scenario, its test and a CI workflow to this project',
    load: async () => (await import('./commands/init.ts')).initCommand,
  },
  {
    usage: 'show <demonstration>',
    summary: 'Compare two runs of one seed: CAP, PACELC, and the eight fallacies',
    load: async () => (await import('./commands/show.ts')).showCommand,
  },
  {
    usage: 'learn [action]',
    summary: 'Learn distributed systems by building them, in small exercises',
    load: async () => (await import('./commands/learn.ts')).learnCommand,
  },
  {
    usage: 'list',
    summary: 'List scenarios, known bugs and kinds of faults',
    load: async () => (await import('./commands/list.ts')).listCommand,
  },
  {
    usage: 'run <scenario>',
    summary: 'Run one seed of a scenario',
    load: async () => (await import('./commands/run.ts')).runCommand,
  },
  {
    usage: 'fuzz <scenario>',
    summary: 'Run many seeds of a scenario, and save the failures',
    load: async () => (await import('./commands/fuzz.ts')).fuzzCommand,
  },
  {
    usage: 'up <processes..>',
    summary: 'Run program files together under faults, without a scenario',
    load: async () => (await import('./commands/up.ts')).upCommand,
  },
  {
    usage: 'merge <directories..>',
    summary: 'Report the shards of a campaign as one campaign',
    load: async () => (await import('./commands/merge.ts')).mergeCommand,
  },
  {
    usage: 'replay <file>',
    summary: 'Run a saved failure again',
    load: async () => (await import('./commands/replay.ts')).replayCommand,
  },
  {
    usage: 'shrink <file>',
    summary: 'Find a smaller run with the same failure',
    load: async () => (await import('./commands/shrink.ts')).shrinkCommand,
  },
  {
    usage: 'explain <file>',
    summary: 'Find the event that decided a failure',
    load: async () => (await import('./commands/explain.ts')).explainCommand,
  },
  {
    usage: 'view <file>',
    summary: 'Write an HTML page that shows a saved failure',
    load: async () => (await import('./commands/view.ts')).viewCommand,
  },
  {
    usage: 'debug <target>',
    summary: 'Step forward and back through a run',
    load: async () => (await import('./commands/debug.ts')).debugCommand,
  },
  {
    usage: 'export <file>',
    summary: 'Write a failure as a diagram, or for other tools',
    load: async () => (await import('./commands/export.ts')).exportCommand,
  },
  {
    usage: 'dap',
    summary: 'Step through a run in an editor (Debug Adapter Protocol)',
    load: async () => (await import('./commands/dap.ts')).dapCommand,
  },
  {
    usage: 'gallery [entry]',
    summary: 'Reproduce real defects and well-known outages',
    load: async () => (await import('./commands/gallery.ts')).galleryCommand,
  },
  {
    usage: 'explore <scenario>',
    summary: 'Try every order of events in a small cluster',
    load: async () => (await import('./commands/explore.ts')).exploreCommand,
  },
  {
    usage: 'verify <scenario>',
    summary: 'Check that runs are deterministic, and find the cause if not',
    load: async () => (await import('./commands/verify.ts')).verifyCommand,
  },
  {
    usage: 'check <file>',
    summary: 'Check a recorded history: linearizability, isolation, anomalies',
    load: async () => (await import('./commands/check.ts')).checkCommand,
  },
];

/** The name in help and errors. Command lines to copy use `Terminal.commandName` instead. */
const PROGRAM = 'barksim';

const HEADER = `$0: test distributed systems under faults, and replay every failure from its seed

  $0 init           add an example scenario, a test and a CI workflow
  $0 fuzz counter   run many seeds of a scenario, and keep what fails
  $0 replay FILE    run a saved failure again

Usage: $0 <command> [options]`;

const EXIT_STATUSES =
  'Exit status: 0 pass, 1 violation, 2 usage error, 3 harness error or nondeterminism, 4 inconclusive, 130 interrupted.';

/** A credential in the scenario of a printed `up` command. */
const MASKED_VARIABLE = /^(?:--scenario=)?up .*--env=([^=\s]+)=\S*\*{4}/m;

export interface CommandLine {
  /** The arguments after the program name. */
  readonly args: readonly string[];
  readonly catalog: Catalog;
  readonly terminal: Terminal;
  readonly version: string;
}

/** Runs the command and returns the exit status. Never throws. */
export function runCommandLine(line: CommandLine): Promise<ExitStatus> {
  return withCheckedOutput(line.terminal, () => runCommand(line));
}

async function runCommand(line: CommandLine): Promise<ExitStatus> {
  const { args, terminal, catalog } = line;
  let status: ExitStatus = EXIT.pass;
  try {
    const commands = await Promise.all(COMMANDS.map((entry) => loadIfNamed(entry, args)));
    const parser = createParser(line, commands, async ({ execute }, options) => {
      const named = textOption(options, 'scenario');
      const given = { catalog, terminal };
      const context =
        named === undefined
          ? given
          : await (await import('./commands/named-scenario.ts')).withNamedScenario(given, named);
      status = (await execute?.(context, options)) ?? status;
    });
    await parser.parseAsync([...line.args]);
    const [, masked] = MASKED_VARIABLE.exec(args.join('\n')) ?? [];
    if (status !== EXIT.pass || masked === undefined) return status;
    printError(
      terminal,
      `barksim: ${masked} was masked in this command, so this may be another run. Write its real value`,
    );
    return EXIT.inconclusive;
  } catch (error) {
    // Compares names, because importing the classes would load the engine for every command.
    if (error instanceof UsageError || (error instanceof Error && error.name === 'ScenarioError')) {
      printError(terminal, `barksim: ${printable(error.message)}`);
      return EXIT.usage;
    }
    if (error instanceof Error && error.name === 'DivergenceError')
      printError(terminal, `barksim: ${error.message}; run \`${PROGRAM} verify\` to find the cause`);
    else printHarnessError(terminal, 'internal error', error);
    return EXIT.harness;
  }
}

/** Loads the command if its name is among the arguments. The parser cannot choose it otherwise. */
async function loadIfNamed(entry: CommandEntry, args: readonly string[]): Promise<ListedCommand> {
  return args.includes(nameOfCommand(entry)) ? { ...entry, ...(await entry.load()) } : entry;
}

type Execute = (command: ListedCommand, options: TypedOptions) => Promise<void>;

function createParser(
  { args, terminal, version }: CommandLine,
  commands: readonly ListedCommand[],
  execute: Execute,
): ReturnType<typeof yargs> {
  const parser = yargs()
    .scriptName(PROGRAM)
    .usage(HEADER)
    .locale('en')
    .parserConfiguration({ 'camel-case-expansion': false, 'dot-notation': false })
    .exitProcess(false)
    .version(version)
    .help()
    .alias('help', 'h')
    .wrap(terminal.width)
    .epilogue(
      terminal.commandName === PROGRAM
        ? EXIT_STATUSES
        : `To run ${PROGRAM} here, type \`${terminal.commandName}\`.\n${EXIT_STATUSES}`,
    )
    .strict()
    .demandCommand(1, '')
    .fail((message: string | null, error: Error | undefined) => {
      if (error !== undefined && error.name !== 'YError') throw error;
      throw new UsageError(explainUsage(message ?? error?.message ?? '', args, commands, PROGRAM));
    });
  for (const command of commands) {
    parser.command({
      command: command.usage,
      describe: command.summary,
      builder: (own) => {
        if (command.positional !== undefined) {
          const [name, describe] = command.positional;
          // Without nargs, yargs turns `-` into an empty string.
          own.positional(name, { type: 'string', describe }).nargs(name, 1);
        }
        own.options(command.options ?? {});
        for (const [example, meaning] of command.examples ?? []) own.example(example, meaning);
        return own;
      },
      handler: (options) => execute(command, options),
    });
  }
  return parser;
}
