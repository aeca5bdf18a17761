/** `barksim debug <scenario | file>`: steps forward and back through a run. */
import fs from 'node:fs';
import {
  nameTarget,
  printable,
  startDebugSession,
  startScreen,
  targetOfFailure,
  targetOfSeed,
  type ScreenRun,
} from '@barksim/debugger';
import { shrunkFileOf } from '@barksim/fuzzer';
import { findScenario, isScenarioFile, type Catalog } from '../catalog.ts';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { parseSeed } from '../input/option-values.ts';
import { isRecordingFolder, readRecording } from '../input/recording-folder.ts';
import { printHarnessError } from '../output/terminal.ts';
import { UsageError } from '../usage-error.ts';
import {
  argument,
  flagOption,
  textOption,
  valueOption,
  type Command,
  type CommandContext,
  type TypedOptions,
} from './command.ts';
import { readFailure } from './replay.ts';
import { RUN_OPTIONS, SCENARIO_OPTION, SEED_TIME_OPTION, seedOptions, seedTime } from './shared-options.ts';
import { runTraced } from './traced-run.ts';

/** Options of a scenario. A failure file has values of its own. */
const SCENARIO_OPTIONS = ['seed', 'until', 'bug', 'liveness'] as const;

export const debugCommand: Command = {
  positional: ['target', 'A scenario, a failure file, or the folder with a recording'],
  options: {
    seed: valueOption('Any text or number', { defaultDescription: '0' }),
    until: RUN_OPTIONS.until,
    bug: RUN_OPTIONS.bug,
    liveness: RUN_OPTIONS.liveness,
    lines: { type: 'boolean', describe: 'Type commands line by line, instead of using the whole terminal' },
    ...SCENARIO_OPTION,
    ...SEED_TIME_OPTION,
  },
  examples: [
    ['$0 debug raft/figure-8 --seed 18 --bug R1', 'Debug a scenario'],
    ['$0 debug barksim-failures/FILE.json', 'Debug a saved failure'],
    ['$0 debug raft/steady < commands.txt', 'Read the commands of the debugger from a file'],
  ],
  execute: debug,
};

async function debug({ catalog, terminal }: CommandContext, typed: TypedOptions): Promise<ExitStatus> {
  const { input, output, hasColor } = terminal;
  const isScreen = terminal.hasScreen && !flagOption(typed, 'lines');
  const runs = await findRuns(catalog, argument(typed, 'target'), typed, isScreen);
  const { target, catalogUrl } = runs[0];
  const { scenario, seed, name: _name, recorded: _recorded, ...options } = target;
  // The session starts by running the seed to its end. This part is synchronous, and has a time limit.
  const work = async (): Promise<number> => {
    if (!isScreen) return startDebugSession({ target, input, output, hasColor });
    await startScreen({ runs, input, output, hasColor });
    return 0;
  };
  const started = await runTraced(terminal, {
    work,
    trace: undefined,
    limitMillis: seedTime(typed),
    scenario,
    seed,
    options,
    catalogUrl,
  });
  if (started === 'interrupted') return EXIT.interrupted;
  if ('error' in started) {
    printHarnessError(terminal, `cannot run ${nameTarget(target)}`, started.error);
    return EXIT.harness;
  }
  return (await started.result) === 0 ? EXIT.pass : EXIT.usage;
}

interface FoundRun extends ScreenRun {
  readonly catalogUrl: string;
}

/** Returns the run to debug. For the screen, a smaller run comes first if the shrinker has found one. */
export async function findRuns(
  catalog: Catalog,
  name: string,
  typed: TypedOptions,
  isScreen: boolean,
): Promise<[FoundRun, ...FoundRun[]]> {
  if (isRecordingFolder(name)) {
    const { scenario, seed, options, catalogUrl } = await readRecording(catalog, name);
    return [
      {
        target: { scenario, seed, name: `${scenario.name}, recorded`, ...options },
        description: printable(name),
        catalogUrl,
      },
    ];
  }
  if (!isFailureFile(name)) {
    if (catalog.named !== undefined)
      throw new UsageError(`--scenario needs a failure file or a recording: ${name} is a scenario itself`);
    const { scenario, catalogUrl } = await findScenario(catalog, name);
    const seed = textOption(typed, 'seed');
    const target = targetOfSeed(scenario, seed === undefined ? '0' : parseSeed(seed), seedOptions(scenario, typed));
    return [{ target, description: printable(nameTarget(target)), catalogUrl }];
  }
  const given = SCENARIO_OPTIONS.find((option) => typed[option] !== undefined);
  if (given !== undefined)
    throw new UsageError(`--${given} cannot be used with a failure file: ${name} has a value of its own`);
  const open = async (file: string, suffix = ''): Promise<FoundRun> => {
    const { failure, scenario, catalogUrl } = await readFailure(catalog, file);
    const target = targetOfFailure(scenario, failure);
    return { target, description: `${printable(nameTarget(target))}${suffix}`, catalogUrl };
  };
  const small = shrunkFileOf(name);
  if (!isScreen || !fs.existsSync(small)) return [await open(name)];
  return [await open(small, ': smallest run'), await open(name, ': run as found')];
}

function isFailureFile(name: string): boolean {
  if (isScenarioFile(name)) return false;
  return name.endsWith('.json') || fs.statSync(name, { throwIfNoEntry: false })?.isFile() === true;
}
