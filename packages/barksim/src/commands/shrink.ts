/** `barksim shrink <file>`: finds a smaller run that violates the same property. */
import path from 'node:path';
import { describeFailure, printable } from '@barksim/debugger';
import {
  adaptFailure,
  replaceFailureFile,
  shrinkFailure,
  writeShrunkFailure,
  type ShrinkOptions,
  type WorkerPool,
} from '@barksim/fuzzer';
import { asHarnessError } from '@barksim/project';
import { countFaults, type Failure, type Scenario } from '@barksim/sim-core';
import { defineCommand } from '../cli/command.ts';
import { readFailure } from '../cli/failure-file.ts';
import { untilInterrupted } from '../cli/interruption.ts';
import { SCENARIO_OPTIONS, withScenarioOptions } from '../cli/named-scenario.ts';
import { FILE_ARGUMENT, JSON_OPTION, OUT_OPTION, SEED_TIME_OPTION } from '../cli/shared-options.ts';
import { EXIT, REPLAY_STATUS } from '../exit-status.ts';
import { asInteger } from '../input/option-values.ts';
import { replayLine, shrinkFurtherLines } from '../output/command-lines.ts';
import { checkOutDirectory, writeOrWarn } from '../output/out-directory.ts';
import { createShrinkProgress, withProgress, withRunProgress } from '../output/progress.ts';
import { describeUnshrinkable } from '../output/replay-text.ts';
import { print, printJson, type Terminal } from '../output/terminal.ts';
import { withCommit } from '../project/commit.ts';
import { addStory, replayFailure } from '../runs/runs.ts';

export const shrinkCommand = defineCommand({
  positionals: FILE_ARGUMENT,
  options: {
    'max-events': {
      coerce: asInteger(1, Number.MAX_SAFE_INTEGER),
      describe: 'Stop after simulating about this many events in total',
      defaultDescription: '10 million; 200,000 with WebAssembly; with processes, 30,000 events but at least 40 runs',
    },
    'seed-time': SEED_TIME_OPTION,
    out: { ...OUT_OPTION, defaultDescription: 'next to the file' },
    json: JSON_OPTION,
    ...SCENARIO_OPTIONS,
  },
  examples: [['$0 shrink sim/failures/FILE.json', 'Write sim/failures/FILE.small.json']],
  async execute(context, args) {
    const { terminal, ...catalog } = await withScenarioOptions(context, args);
    const { file, out, 'max-events': maxEvents, 'seed-time': seedLimitMillis } = args;
    const { scenario, failure } = await readFailure(catalog, file);
    if (out !== undefined) checkOutDirectory(out);
    const original = out === undefined ? file : path.join(out, path.basename(file));
    const { saved, isInterrupted } = await untilInterrupted(async (signal) => {
      const explain = (small: Failure): Promise<Failure> => addStory(scenario, small, signal);
      const options = { ...(maxEvents && { maxEvents }), seedLimitMillis, signal, original, explain };
      return { saved: await shrinkAndSave(terminal, scenario, failure, options), isInterrupted: signal.aborted };
    }).catch(asHarnessError(`cannot shrink ${file}`));
    if (saved === undefined) {
      if (args.json === true) printJson(terminal, { events: null, file: null });
      if (isInterrupted) return EXIT.interrupted;
      const replay = await replayFailure(scenario, failure);
      if (args.json !== true) print(terminal, printable(describeUnshrinkable(terminal, file, failure, replay)));
      return REPLAY_STATUS[replay.outcome];
    }
    const { failure: shrunk, smallFile } = saved;
    const { failingSeed, events, plan, foundIn } = shrunk;
    const result = {
      seed: failingSeed?.seed ?? null,
      events,
      faults: countFaults(plan),
      foundIn,
      file: smallFile ?? null,
    };
    if (args.json === true) printJson(terminal, result);
    else {
      const report = describeFailure(shrunk, replayLine(terminal, smallFile ?? file), terminal);
      print(terminal, [report, ...shrinkFurtherLines(terminal, file, shrunk)].join('\n'));
    }
    if (smallFile === undefined) return EXIT.harness;
    return isInterrupted ? EXIT.interrupted : EXIT.violation;
  },
});

interface ShrinkingOptions extends ShrinkOptions {
  readonly pool?: WorkerPool | undefined;
  /** The original failure file. The result is saved next to it. */
  readonly original: string;
  /** Adds the events that explain the violation to the shrunk failure. */
  readonly explain: (small: Failure) => Promise<Failure>;
}

/**
 * Shrinks a failure and saves the result. Returns undefined if the failure no longer occurs. `smallFile` is undefined
 * if the file could not be written.
 */
export async function shrinkAndSave(
  terminal: Terminal,
  scenario: Scenario,
  failure: Failure,
  { pool, original, explain, ...options }: ShrinkingOptions,
): Promise<{ readonly failure: Failure; readonly smallFile: string | undefined } | undefined> {
  const small = await withProgress(createShrinkProgress(terminal), (onProgress) =>
    shrinkFailure(scenario, adaptFailure(scenario, failure), { ...options, onProgress }, pool),
  );
  if (small === undefined) return undefined;
  let smallFile: string | undefined;
  const save = (shrunk: Failure): boolean =>
    writeOrWarn(terminal, `a file next to ${original}`, () => {
      if (smallFile === undefined) smallFile = writeShrunkFailure(original, withCommit(shrunk));
      else replaceFailureFile(smallFile, withCommit(shrunk));
    });
  // Save before computing the story too, so that an interruption doesn't lose the shrunk run.
  const isSaved = save(small);
  const explained = await withRunProgress(terminal, 'finding the cause', () => explain(small));
  if (isSaved) save(explained);
  return { failure: explained, smallFile };
}
