/** `barksim debug`: steps forward and back through a run, in the terminal or in an editor. */
import fs from 'node:fs';
import type { InferredOptionTypes, Options } from 'yargs';
import {
  nameTarget,
  printable,
  startDebugAdapter,
  startDebugSession,
  startScreen,
  targetOfFailure,
  targetOfSeed,
  type ScreenRun,
} from '@barksim/debugger';
import { shrunkFileOf } from '@barksim/fuzzer';
import { asHarnessError, UsageError } from '@barksim/project';
import { isCaptureFolder, readCapture } from '../../cli/capture-folder.ts';
import { completeOption, defineCommand, refuseOptions, type CommandContext } from '../../cli/command.ts';
import { isFailureFile, readFailure } from '../../cli/failure-file.ts';
import { runLimited } from '../../cli/limited-run.ts';
import { openScenario, SCENARIO_OPTIONS, withScenarioOptions } from '../../cli/named-scenario.ts';
import { refuseSeedOptions, SEED_OPTIONS, SEED_TIME_OPTION, seedOptions } from '../../cli/shared-options.ts';
import { EXIT, type ExitStatus } from '../../exit-status.ts';
import { entryFilesOf } from '../../project/catalog.ts';
import { findChangedSources } from '../../project/changed-sources.ts';
import { installExtension } from './install-extension.ts';
import { lineSourceOf } from '../../cli/lines/line-source.ts';

/** The options that select the run. An editor sends them in its launch request. */
const TARGET_OPTIONS = { ...SEED_OPTIONS, ...SCENARIO_OPTIONS } as const;

type TargetArguments = Partial<InferredOptionTypes<typeof TARGET_OPTIONS>>;

export const debugCommand = defineCommand({
  positionals: {
    target: {
      type: 'string',
      array: true,
      describe: 'A failure file, a folder captured from a real cluster, a scenario, or program files',
    },
  },
  options: {
    ...TARGET_OPTIONS,
    lines: { type: 'boolean', describe: 'Use a command prompt instead of the full-screen interface' },
    'seed-time': SEED_TIME_OPTION,
    'install-extension': {
      type: 'string',
      requiresArg: false,
      conflicts: [...Object.keys(TARGET_OPTIONS), 'lines', 'seed-time', 'dap'],
      describe: 'Install the VS Code extension. Add =COMMAND to choose the editor, such as =cursor',
    },
    dap: {
      type: 'boolean',
      conflicts: [...Object.keys(TARGET_OPTIONS), 'lines', 'seed-time'],
      describe: 'Run as a Debug Adapter Protocol server on standard input and output. The editor chooses the run',
    },
  },
  examples: [
    ['$0 debug sim/failures/FILE.json', 'Debug a saved failure'],
    ['$0 debug raft/figure-8 --bug R1', 'Debug a scenario'],
    ['$0 debug raft/steady < commands.txt', 'Read debugger commands from a file'],
  ],
  async execute(context, args) {
    const { target: words = [] } = args;
    if (args['install-extension'] !== undefined) return installExtension(context.terminal, args['install-extension']);
    if (args.dap === true && words.length > 0)
      throw new UsageError('--dap takes no target: the editor chooses the run');
    if (args.dap === true) return serveEditor(context);
    const { input, output, hasColor, hasScreen } = context.terminal;
    const isScreen = hasScreen && args.lines !== true;
    const runs = await findRuns(context, words, args, isScreen);
    const { target, catalogUrl } = runs[0];
    const { scenario, seed, name: _name, savedViolation: _saved, lineSource: _source, ...options } = target;
    const start = (): { readonly ended: Promise<number> } => {
      const ended = isScreen
        ? startScreen({ runs, input, output, hasColor }).then(() => 0)
        : startDebugSession({ target, input, output, hasColor });
      // Avoid an unhandled rejection if the time limit stops the session before anything awaits it.
      ended.catch(() => undefined);
      return { ended };
    };
    // The session starts by running the seed to the end. Only that synchronous part has a time limit.
    const { ended } = await runLimited(
      { scenario, seed, options, catalogUrl, limitMillis: args['seed-time'] },
      start,
    ).catch(asHarnessError(`cannot run ${nameTarget(target)}`));
    return (await ended) === 0 ? EXIT.pass : EXIT.usage;
  },
});

async function serveEditor(context: CommandContext): Promise<ExitStatus> {
  const { input, output } = context.terminal;
  await startDebugAdapter({
    input,
    output,
    async findTarget(launch) {
      const { target } = launch;
      if (typeof target !== 'string' || target === '')
        throw new UsageError('missing "target" in the launch configuration: expected a failure file or a scenario');
      const given = Object.entries<Options>(TARGET_OPTIONS).filter(([name]) => launch[name] !== undefined);
      const args = given.map(([name, option]) => {
        const { array, coerce = Boolean } = completeOption(name, option);
        return [name, coerce(array === true ? [launch[name]].flat() : launch[name])];
      });
      const [run] = await findRuns(context, [target], Object.fromEntries(args), true);
      return run.target;
    },
  });
  return EXIT.pass;
}

interface FoundRun extends ScreenRun {
  readonly catalogUrl: string;
}

/** Returns the runs to debug. The full-screen UI (`isScreen`) also gets the shrunk run, if any, listed first. */
async function findRuns(
  context: CommandContext,
  words: readonly string[],
  args: TargetArguments,
  isScreen: boolean,
): Promise<[FoundRun, ...FoundRun[]]> {
  const [name] = words;
  if (name === undefined) throw new UsageError('missing target; usage: `barksim debug <target>`');
  if (words.length > 1 || !(isCaptureFolder(name) || isFailureFile(name))) {
    refuseOptions(
      args,
      ['scenario', 'programs'],
      `needs a failure file or a folder captured from a real cluster, but ${name} is a scenario`,
    );
    const { scenario, catalogUrl } = await openScenario(context, words, args);
    const target = {
      ...targetOfSeed(scenario, args.seed ?? '0', seedOptions(scenario, args)),
      lineSource: lineSourceOf(catalogUrl),
    };
    return [{ target, description: printable(nameTarget(target)), catalogUrl }];
  }
  refuseSeedOptions(args, isCaptureFolder(name) ? 'a capture' : 'a failure file', name);
  const catalog = await withScenarioOptions(context, args);
  if (isCaptureFolder(name)) {
    const { scenario, seed, options, catalogUrl } = await readCapture(catalog, name);
    const target = { scenario, seed, name: `${scenario.name}, captured`, ...options };
    return [{ target, description: printable(name), catalogUrl }];
  }
  const open = async (file: string, suffix = ''): Promise<FoundRun> => {
    const { failure, scenario, catalogUrl } = await readFailure(catalog, file, context.terminal);
    const target = {
      ...targetOfFailure(scenario, failure),
      changedSources: findChangedSources(file, entryFilesOf(catalogUrl)),
      lineSource: lineSourceOf(catalogUrl),
    };
    const warning = target.changedSources.length > 0 ? ' (the source has since changed)' : '';
    return { target, description: `${printable(nameTarget(target))}${suffix}${warning}`, catalogUrl };
  };
  const small = shrunkFileOf(name);
  if (!isScreen || !fs.existsSync(small)) return [await open(name)];
  return [await open(small, ': smallest run'), await open(name, ': run as found')];
}
