/** `barksim replay <file>`: reruns a saved failure and compares the result with the file. */
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import type { InferredOptionTypes } from 'yargs';
import { replayWithBreak, targetOfFailure, wrapped } from '@barksim/debugger';
import { asHarnessError, UsageError } from '@barksim/project';
import { callFromEventLoop, replayOptions, type Failure, type Scenario } from '@barksim/sim-core';
import { isCaptureFolder } from '../../cli/capture-folder.ts';
import { defineCommand, refuseOptions } from '../../cli/command.ts';
import { readFailure, readFailureToReplay, type FailureWithScenario } from '../../cli/failure-file.ts';
import { runLimited } from '../../cli/limited-run.ts';
import { SCENARIO_OPTIONS, withScenarioOptions } from '../../cli/named-scenario.ts';
import {
  DETAILS_OPTION,
  EVENTS_OPTION,
  FILE_ARGUMENT,
  JSON_OPTION,
  NOTES_OPTION,
  OUT_OPTION,
  SEED_TIME_OPTION,
  TRACE_OPTION,
} from '../../cli/shared-options.ts';
import { EXIT, REPLAY_STATUS, type ExitStatus } from '../../exit-status.ts';
import { asInteger, asPath, parseValue } from '../../input/option-values.ts';
import { describeDivergence } from '../../output/divergence-text.ts';
import { describeLastEvents } from '../../output/last-events.ts';
import { Narration } from '../../output/narration.ts';
import { checkOutDirectory, saveFailure } from '../../output/out-directory.ts';
import { withRunProgress } from '../../output/progress.ts';
import { describeReplay, outcomeOf, replayAsJson, type ReplayReport } from '../../output/replay-text.ts';
import { print, printError, printJson, type Terminal } from '../../output/terminal.ts';
import { TraceFile } from '../../output/trace-file.ts';
import { currentCommit } from '../../project/commit.ts';
import { replayAndSearch, type Limiter } from '../../runs/replay-and-search.ts';
import { renewFile } from '../../runs/replay-saved-file.ts';
import { addStory } from '../../runs/runs.ts';
import { shrinkAndSave } from '../shrink.ts';
import { replayCapture } from './replay-capture.ts';
import { checkFilesDirectory, saveFiles } from './save-files.ts';

const OPTIONS = {
  'inspect-brk': {
    type: 'string',
    requiresArg: false,
    conflicts: ['trace', 'notes', 'events', 'details', 'seed-time', 'out', 'json', 'renew'],
    describe:
      'Wait for a debugger such as Chrome, then stop where `debug` opens. Use --inspect-brk=N to stop at event N',
  },
  renew: {
    type: 'boolean',
    conflicts: ['out'],
    describe: 'Mark the file as current if it still fails, or save a similar run that does',
  },
  'save-files': {
    coerce: asPath,
    conflicts: ['inspect-brk', 'json'],
    describe: 'Save the files that programs found at each restart to this new directory',
  },
  trace: TRACE_OPTION,
  notes: NOTES_OPTION,
  events: EVENTS_OPTION,
  details: { ...DETAILS_OPTION, describe: "Don't shorten the story's events to two lines" },
  'seed-time': SEED_TIME_OPTION,
  out: {
    ...OUT_OPTION,
    defaultDescription: "the file's directory; for a capture from a real cluster, the failures directory",
  },
  json: JSON_OPTION,
  ...SCENARIO_OPTIONS,
} as const;

export type ReplayArguments = InferredOptionTypes<typeof OPTIONS> & { readonly file: string };

export const replayCommand = defineCommand({
  positionals: {
    file: { ...FILE_ARGUMENT.file, describe: 'A failure file, or a folder captured from a real cluster' },
  },
  options: OPTIONS,
  examples: [
    ['$0 replay sim/failures/FILE.json', 'Run the failure again'],
    ['$0 replay sim/failures/FILE.json --save-files crashed', 'Get the files that a crash left behind'],
    ['$0 replay sim/failures/FILE.json --inspect-brk', 'Stop in the handler that the report points to'],
    ['$0 replay sim/failures/FILE.json --inspect-brk=4711', 'Stop at the first line of your code in event 4711'],
  ],
  async execute(given, args) {
    const { terminal, ...catalog } = await withScenarioOptions(given, args);
    if (args.out !== undefined) checkOutDirectory(args.out);
    if (args['save-files'] !== undefined) checkFilesDirectory(args['save-files']);
    if (isCaptureFolder(args.file)) {
      refuseOptions(
        args,
        ['inspect-brk', 'renew', 'save-files'],
        'needs a failure file: to get one, replay the folder without this option',
      );
      return replayCapture({ ...catalog, terminal }, args);
    }
    const { file, 'inspect-brk': breakAt } = args;
    if (breakAt !== undefined) return replayInInspector(terminal, await readFailure(catalog, file, terminal), breakAt);
    return replay(terminal, await readFailureToReplay(catalog, file), args);
  },
});

async function replay(terminal: Terminal, read: FailureWithScenario, args: ReplayArguments): Promise<ExitStatus> {
  const { scenario, failure, catalogUrl } = read;
  const { file } = args;
  const trace = args.trace === undefined ? undefined : new TraceFile(args.trace);
  const narration = args.notes === true ? new Narration() : undefined;
  const limit: Limiter = (run, work) => runLimited({ ...run, catalogUrl, limitMillis: args['seed-time'] }, work);
  const startedAt = performance.now();
  const saved = { scenario, seed: failure.seed, options: replayOptions(failure) };
  const seed = failure.failingSeed?.seed ?? null;
  const searched = await withRunProgress(terminal, 'replaying', () =>
    replayAndSearch(scenario, failure, limit, { trace, narration }),
  )
    .then((ended) => {
      narration?.addTurningPoints(saved);
      return ended;
    })
    .catch(asHarnessError(`cannot replay ${file}`, { scenario: failure.scenario, seed, outcome: 'error' }))
    .finally(() => narration?.print(terminal, saved));
  const { replay: replayed, similar, similarCount } = searched;
  const other = similar && (await saveSimilar(terminal, scenario, similar.failure, args));
  // A similar run doesn't count, because it may show another bug.
  const isRenewed = args.renew === true ? replayed.outcome === 'reproduced' : undefined;
  if (isRenewed === true) renewFile(file, replayed.isSameRun ? replayed.failure?.story : undefined);
  const report = { saved: failure, file, replay: replayed, commit: currentCommit(), other, similarCount, isRenewed };
  if (args.json === true) printJson(terminal, replayAsJson(report, Math.round(performance.now() - startedAt)));
  else {
    const appendix = await describeLastEvents(terminal, scenario, other?.failure ?? replayed.failure, args.events);
    print(terminal, describeReplay({ ...terminal, appendix, showsDetails: args.details === true }, report));
  }
  if (replayed.divergence !== undefined) printError(terminal, describeDivergence(terminal, replayed.divergence));
  if (args['save-files'] !== undefined) {
    const sentence = await saveFiles(scenario, other?.failure ?? replayed.failure, args['save-files']);
    print(terminal, wrapped(sentence, terminal.width));
  }
  const status = REPLAY_STATUS[outcomeOf(report)];
  return trace?.report(terminal, status) ?? status;
}

/** Saves a similar run in a file of its own. `--renew` also shrinks it, which makes it a regression test. */
async function saveSimilar(
  terminal: Terminal,
  scenario: Scenario,
  failure: Failure,
  args: ReplayArguments,
): Promise<ReplayReport['other']> {
  const file = saveFailure(terminal, args.out ?? path.dirname(args.file), failure);
  if (args.renew !== true || file === undefined) return { failure, file };
  const explain = (small: Failure): Promise<Failure> => addStory(scenario, small);
  const options = { original: file, explain, seedLimitMillis: args['seed-time'] };
  const shrunk = await shrinkAndSave(terminal, scenario, failure, options).catch(
    asHarnessError(`cannot shrink ${file}`),
  );
  return shrunk?.smallFile === undefined ? { failure, file } : { failure: shrunk.failure, file: shrunk.smallFile };
}

/** Replays a failure under the Node.js inspector. `typed` is the value of `--inspect-brk`, which may be empty. */
async function replayInInspector(
  terminal: Terminal,
  { scenario, failure }: FailureWithScenario,
  typed: string,
): Promise<ExitStatus> {
  (await import('@barksim/processes')).keepSourceMaps();
  const breakAt =
    typed === ''
      ? Math.max(1, ((await addStory(scenario, failure)).story?.focus ?? failure.violation).eventIndex)
      : parseValue('--inspect-brk', typed, asInteger(1, failure.events));
  const target = targetOfFailure(scenario, failure);
  const announce = (line: string): void => printError(terminal, line);
  await callFromEventLoop(() => replayWithBreak({ target, breakAt, isUserCode, announce })).catch((error: unknown) => {
    throw error instanceof RangeError ? new UsageError(`--inspect-brk: ${error.message}`) : error;
  });
  return EXIT.violation;
}

/** Whether a script is the user's own. Excludes barksim itself, even if `npm link` puts it outside `node_modules`. */
function isUserCode(url: string): boolean {
  return (
    url.startsWith('file:') && !url.includes('/node_modules/') && !url.startsWith(new URL('.', import.meta.url).href)
  );
}
