/**
 * The scenario or the program files that the user names on the command line. Only the user can name code that the
 * configuration of the project does not match, never a file that the user has received. Printed commands therefore name
 * that code again.
 */
import fs from 'node:fs';
import path from 'node:path';
import { findLayout, findScenarioFiles, unknownName, UsageError } from '@barksim/project';
import type { FaultKind } from '@barksim/sim-core';
import type { InferredOptionTypes } from 'yargs';
import { asInteger, asMicros } from '../input/option-values.ts';
import { quoted } from '../output/command-lines.ts';
import type { Terminal } from '../output/terminal.ts';
import { findScenario, isSourceFile, type FoundScenario } from '../project/catalog.ts';
import { ALL_FAULTS } from '../project/fault-kinds.ts';
import { wordsOfPrograms, type Programs } from '../project/programs.ts';
import { refuseOptions, type CommandContext } from './command.ts';

export const SCENARIO_ARGUMENT = {
  scenario: {
    type: 'string',
    array: true,
    demandOption: true,
    describe:
      'A name from `barksim list`, a file such as sim/store.sim.ts, or program files such as n1,n2=server.ts client.ts',
  },
} as const;

const MAX_NODES = 100;
const group = 'For program files:';

export const PROGRAM_OPTIONS = {
  maelstrom: {
    group,
    type: 'string',
    describe: 'Run a program for Maelstrom with a workload: echo, unique-ids, broadcast, g-counter or lin-kv',
  },
  nodes: { group, coerce: asInteger(1, MAX_NODES), describe: 'Number of nodes for --maelstrom' },
  env: {
    group,
    type: 'string',
    array: true,
    nargs: 1,
    describe: 'Variable of all processes, such as PEERS=n1,n2. Can be repeated',
  },
  stub: {
    group,
    type: 'string',
    array: true,
    nargs: 1,
    describe: 'Host that faults never stop, such as a client. Can be repeated',
  },
  faults: {
    group,
    coerce: asFaultKinds,
    describe: 'Kinds from `barksim list --faults`, such as crash,partition, or none',
    defaultDescription: 'common faults in production',
  },
  duration: { group, coerce: asMicros, describe: 'Virtual time of each run', defaultDescription: '10s' },
  disable: {
    group,
    type: 'string',
    array: true,
    nargs: 1,
    describe: 'Turn off a rule, such as process/answers. Can be repeated',
  },
} as const;

/** For commands that read a file. The file itself can name only scenarios of the project, and built-in ones. */
export const SCENARIO_OPTIONS = {
  scenario: {
    type: 'string',
    conflicts: 'programs',
    describe: 'File of the scenario, if the project does not have it',
  },
  programs: { group, type: 'string', array: true, describe: 'The program files that `run` or `fuzz` got' },
  ...PROGRAM_OPTIONS,
} as const;

type ProgramArguments = Partial<InferredOptionTypes<typeof PROGRAM_OPTIONS>>;
export type ScenarioArguments = Partial<InferredOptionTypes<typeof SCENARIO_OPTIONS>>;

/** These kinds need versions or a capacity, which processes do not have. */
const UNAVAILABLE_FAULTS = ['restart-as', 'slow-service', 'lost-workers'];

function asFaultKinds(typed: string): FaultKind[] {
  const available = ALL_FAULTS.map(({ kind }) => kind).filter((kind) => !UNAVAILABLE_FAULTS.includes(kind));
  const kinds = typed === 'none' ? [] : typed.split(',');
  const unknown = kinds.find((kind) => !available.includes(kind));
  if (unknown !== undefined) throw unknownName('kind in --faults', unknown, available);
  return kinds as FaultKind[];
}

/** Returns the context of a command that reads a file, with the scenario of its options. */
export function withScenarioOptions(context: CommandContext, args: ScenarioArguments): Promise<CommandContext> {
  return withNamed(context, args.programs === undefined ? args.scenario : programsOf(args.programs, args), args);
}

export interface OpenScenario extends FoundScenario {
  /** Prints commands that name this scenario. */
  readonly terminal: Terminal;
  readonly isPrograms: boolean;
}

/** Finds the scenario that the arguments of a command name. */
export async function openScenario(
  context: CommandContext,
  words: readonly string[],
  args: ProgramArguments,
): Promise<OpenScenario> {
  const named = await readArguments(context.project.directory, words, args);
  const { terminal } = await withNamed(context, named, args);
  return { ...(await findScenario(context, named)), terminal, isPrograms: typeof named !== 'string' };
}

/** Tells program files from a scenario. It imports no file, because a program must run only inside the simulation. */
async function readArguments(
  directory: string,
  words: readonly string[],
  args: ProgramArguments,
): Promise<string | Programs> {
  if (args.maelstrom !== undefined) return programsOf(words, args);
  const [first, second] = words as [string, string?];
  const areScenarios = await Promise.all(words.map((word) => isScenario(directory, word, word === first)));
  if (second === undefined && areScenarios[0] === true) return first;
  if (areScenarios.includes(true))
    throw new UsageError(`unexpected argument ${JSON.stringify(second)}: expected one scenario, or only program files`);
  if (second !== undefined || first.includes('=')) return programsOf(words, args);
  if (!fs.existsSync(first)) throw new UsageError(`cannot load ${first}: no such file`);
  throw new UsageError(
    `cannot tell whether ${first} is a program or a scenario: write ${quoted(withHostName(first))} for a program, or name a scenario file *.sim.ts`,
  );
}

const IMPORTS_DEFINE_SCENARIO = /\{[^}]*\bdefineScenario\b[^}]*\}\s*(?:from\s*|=\s*require\()['"]barksim['"]/;

/** Whether an argument is the name or the file of a scenario. The name of a scenario comes first. */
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
  const { maelstrom, nodes, env, stub, faults, duration, disable } = args;
  if (maelstrom === undefined) refuseOptions(args, ['nodes'], 'is only for --maelstrom');
  else refuseOptions(args, ['stub', 'disable'], 'cannot be used with --maelstrom');
  const invalid = env?.find((definition) => definition.indexOf('=') < 1);
  if (invalid !== undefined) throw new UsageError(`invalid --env ${JSON.stringify(invalid)}: expected NAME=VALUE`);
  // In a printed command, a single file must not look like a scenario.
  const files = words.length === 1 && maelstrom === undefined ? words.map(withHostName) : words;
  return { files, maelstrom, nodes, env, stub, faults, duration, disable };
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
      terminal: { ...terminal, namedScenario: { option: '--programs', words: wordsOfPrograms(named) } },
    };
  refuseOptions(
    args,
    ['maelstrom', 'nodes', 'env', 'stub', 'faults', 'duration', 'disable'],
    'is only for program files: a scenario has its own value',
  );
  if (named === undefined) return context;
  if (!isSourceFile(named) || (await isInProject(project.directory, named))) return { ...context, named };
  return { ...context, named, terminal: { ...terminal, namedScenario: { option: '--scenario', words: [named] } } };
}
