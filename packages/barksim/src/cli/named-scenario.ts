/**
 * Resolves the scenario or program files given on the command line.
 *
 * A failure file may come from someone else, so it can't choose which code is loaded. Code that isn't covered by the
 * project's configuration must be passed on the command line. barksim repeats those arguments in any follow-up commands
 * that it suggests.
 */
import fs from 'node:fs';
import path from 'node:path';
import { findLayout, findScenarioFiles, unknownName, UsageError } from '@barksim/project';
import type { FaultKind } from '@barksim/sim-core';
import type { InferredOptionTypes } from 'yargs';
import { asInteger, asMicros } from '../input/option-values.ts';
import { quoted } from '../output/shell-words.ts';
import type { Terminal } from '../output/terminal.ts';
import { findScenario, isSourceFile, type FoundScenario } from '../project/catalog.ts';
import { ALL_FAULTS } from '../project/fault-kinds.ts';
import { configuredByOf, wordsOfPrograms, type Programs } from '../project/programs.ts';
import { refuseOptions, type CommandContext } from './command.ts';

export const SCENARIO_ARGUMENT = {
  scenario: {
    type: 'string',
    array: true,
    demandOption: true,
    describe:
      'A name from `barksim list`, a file such as sim/store.sim.ts, or program files such as n1,n2=server.ts ' +
      'client.ts. A single program needs a host name, as in api=server.ts',
  },
} as const;

const MAX_NODES = 100;
const group = 'For program files:';
const REPEATABLE = { group, type: 'string', array: true, nargs: 1 } as const;

export const PROGRAM_OPTIONS = {
  maelstrom: {
    group,
    type: 'string',
    describe: 'Test a Maelstrom program with this workload: echo, unique-ids, broadcast, g-counter or lin-kv',
  },
  lab: {
    group,
    type: 'string',
    conflicts: 'maelstrom',
    describe: "Test the Raft in a folder with MIT's 6.5840 labs, up to this part: A, B, C or D",
  },
  nodes: { group, coerce: asInteger(1, MAX_NODES), describe: 'Number of nodes for --maelstrom or --lab' },
  env: { ...REPEATABLE, describe: 'Set an environment variable in every process, such as PEERS=n1,n2 (repeatable)' },
  stub: { ...REPEATABLE, describe: 'Never let faults stop this host, for example because it is a client (repeatable)' },
  faults: {
    group,
    coerce: asFaultKinds,
    describe: 'Faults to inject, such as crash,partition or none. See `barksim list --faults`',
    defaultDescription: 'faults that are common in production',
  },
  duration: { group, coerce: asMicros, describe: 'Length of each run in virtual time', defaultDescription: '10s' },
  disable: { ...REPEATABLE, describe: 'Turn off a rule, such as process/answers (repeatable)' },
} as const;

/** Options that supply the scenario for a saved file. For safety, the file itself can't point to code to load. */
export const SCENARIO_OPTIONS = {
  scenario: {
    type: 'string',
    conflicts: 'programs',
    describe: 'Path to the scenario file, if it is not part of the project',
  },
  programs: { group, type: 'string', array: true, describe: 'The program files you passed to `run` or `fuzz`' },
  ...PROGRAM_OPTIONS,
} as const;

type ProgramArguments = Partial<InferredOptionTypes<typeof PROGRAM_OPTIONS>>;
type ScenarioArguments = Partial<InferredOptionTypes<typeof SCENARIO_OPTIONS>>;

function asFaultKinds(typed: string): FaultKind[] {
  const available = ALL_FAULTS.map(({ kind }) => kind);
  const kinds = typed === 'none' ? [] : typed.split(',');
  const unknown = kinds.find((kind) => !available.includes(kind));
  if (unknown !== undefined) throw unknownName('--faults kind', unknown, available);
  return kinds as FaultKind[];
}

/** Adds the scenario from `--scenario` or `--programs` to the context of a command that reads a file. */
export function withScenarioOptions(context: CommandContext, args: ScenarioArguments): Promise<CommandContext> {
  return withNamed(context, args.programs === undefined ? args.scenario : programsOf(args.programs, args), args);
}

export interface OpenScenario extends FoundScenario {
  /** A terminal that includes this scenario's arguments in the commands it suggests. */
  readonly terminal: Terminal;
  readonly isPrograms: boolean;
}

/** Finds the scenario that a command's arguments refer to. */
export async function openScenario(
  context: CommandContext,
  words: readonly string[],
  args: ProgramArguments,
): Promise<OpenScenario> {
  const named = await readArguments(context.project.directory, words, args);
  const { terminal } = await withNamed(context, named, args);
  return { ...(await findScenario(context, named)), terminal, isPrograms: typeof named !== 'string' };
}

/**
 * Decides whether the arguments are program files or a scenario. It doesn't import them, because a program must only
 * run inside the simulation.
 */
async function readArguments(
  directory: string,
  words: readonly string[],
  args: ProgramArguments,
): Promise<string | Programs> {
  if ((args.maelstrom ?? args.lab) !== undefined) return programsOf(words, args);
  const [first, second] = words as [string, string?];
  const areScenarios = await Promise.all(words.map((word) => isScenario(directory, word, word === first)));
  if (second === undefined && areScenarios[0] === true) return first;
  if (areScenarios.includes(true))
    throw new UsageError(`unexpected argument ${JSON.stringify(second)}: expected one scenario, or only program files`);
  if (second !== undefined || first.includes('=')) return programsOf(words, args);
  if (!fs.existsSync(first))
    throw new UsageError(
      `cannot load ${first}: no such file; expected a scenario, or a program file as in api=server.js`,
    );
  throw new UsageError(
    `cannot tell whether ${first} is a program or a scenario: pass it as ${quoted(withHostName(first))} ` +
      'if it is a program, or rename it to *.sim.ts if it is a scenario',
  );
}

const IMPORTS_DEFINE_SCENARIO = /\{[^}]*\bdefineScenario\b[^}]*\}\s*(?:from\s*|=\s*require\()['"]barksim['"]/;

/** Whether an argument is a scenario name or a scenario file. Only the first argument can be a name. */
async function isScenario(directory: string, word: string, isFirst: boolean): Promise<boolean> {
  const isFile = fs.statSync(word, { throwIfNoEntry: false })?.isFile() === true;
  if (!isSourceFile(word)) return isFirst && !word.includes('=');
  if (/\.sim\.\w+$/.test(word) || (await isInProject(directory, word))) return true;
  return isFile && IMPORTS_DEFINE_SCENARIO.test(fs.readFileSync(word, 'utf8'));
}

async function isInProject(directory: string, file: string): Promise<boolean> {
  return findScenarioFiles(await findLayout(directory)).includes(path.resolve(file));
}

function withHostName(word: string): string {
  return word.includes('=') ? word : `${path.parse(word).name}=${word}`;
}

function programsOf(words: readonly string[], args: ProgramArguments): Programs {
  const { maelstrom, lab, nodes, env, stub, faults, duration, disable } = args;
  const areProcesses = maelstrom === undefined && lab === undefined;
  if (areProcesses) refuseOptions(args, ['nodes'], 'is only for --maelstrom and --lab');
  if (maelstrom !== undefined) refuseOptions(args, ['stub', 'disable'], 'cannot be used with --maelstrom');
  if (lab !== undefined) refuseOptions(args, ['stub', 'disable', 'faults'], 'cannot be used with --lab');
  const invalid = env?.find((definition) => definition.indexOf('=') < 1);
  if (invalid !== undefined) throw new UsageError(`invalid --env ${JSON.stringify(invalid)}: expected NAME=VALUE`);
  // Make sure that a single program file isn't mistaken for a scenario when the user runs a printed command.
  const files = words.length === 1 && areProcesses ? words.map(withHostName) : words;
  return { files, maelstrom, lab, nodes, env, stub, faults, duration, disable };
}

async function withNamed(
  context: CommandContext,
  named: string | Programs | undefined,
  args: ProgramArguments,
): Promise<CommandContext> {
  const { project, terminal } = context;
  if (typeof named === 'object')
    return {
      ...context,
      named,
      terminal: {
        ...terminal,
        namedScenario: { option: '--programs', words: wordsOfPrograms(named) },
        configuredBy: configuredByOf(named),
      },
    };
  refuseOptions(args, ['duration'], "is only for program files: set the scenario's `duration`, or run it with --until");
  refuseOptions(args, ['lab'], "needs your checkout's folder, as in `--programs ../6.5840 --lab C`");
  refuseOptions(
    args,
    ['maelstrom', 'nodes', 'env', 'stub', 'faults', 'disable'],
    'is only for program files: configure this in the scenario instead',
  );
  if (named === undefined) return context;
  if (!isSourceFile(named) || (await isInProject(project.directory, named))) return { ...context, named };
  return { ...context, named, terminal: { ...terminal, namedScenario: { option: '--scenario', words: [named] } } };
}
