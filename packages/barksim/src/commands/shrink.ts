/** `barksim shrink <file>`: finds a smaller run that violates the same property. */
import { describeFailure, printable } from '@barksim/debugger';
import { writeShrunkFailure, type ShrinkOptions } from '@barksim/fuzzer';
import { countFaults, type Failure, type Scenario } from '@barksim/sim-core';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { parseInteger } from '../input/option-values.ts';
import { replayLine } from '../output/command-lines.ts';
import { describeFileError } from '../output/out-directory.ts';
import { createShrinkProgress } from '../output/progress.ts';
import { print, printError, type Terminal } from '../output/terminal.ts';
import { shrinkFailure } from '../runs.ts';
import {
  argument,
  flagOption,
  textOption,
  valueOption,
  type Command,
  type CommandContext,
  type TypedOptions,
} from './command.ts';
import { untilInterrupted } from './interruption.ts';
import { readFailure } from './replay.ts';
import { JSON_OPTION, SCENARIO_OPTION } from './shared-options.ts';

export const shrinkCommand: Command = {
  positional: ['file', 'A failure file'],
  options: {
    'max-events': valueOption('Stop after about this many events, in all runs together', {
      defaultDescription: '10 million, or 200,000 with Node.js processes',
    }),
    ...SCENARIO_OPTION,
    ...JSON_OPTION,
  },
  examples: [['$0 shrink sim/failures/FILE.json', 'Write sim/failures/FILE.small.json']],
  execute: shrink,
};

async function shrink({ catalog, terminal }: CommandContext, typed: TypedOptions): Promise<ExitStatus> {
  const file = argument(typed, 'file');
  const typedLimit = textOption(typed, 'max-events');
  const limit =
    typedLimit === undefined ? {} : { maxEvents: parseInteger('--max-events', typedLimit, 1, Number.MAX_SAFE_INTEGER) };
  const { scenario, failure } = await readFailure(catalog, file);
  const { shrunk, isInterrupted } = await untilInterrupted(async (signal) => ({
    shrunk: await shrinkWithProgress(terminal, scenario, failure, { ...limit, signal }),
    isInterrupted: signal.aborted,
  }));
  const isJson = flagOption(typed, 'json');
  if (shrunk === undefined) {
    print(
      terminal,
      isJson
        ? JSON.stringify({ events: null, file: null })
        : `Gone: ${failure.violation.property} does not fail any more.`,
    );
    return isInterrupted ? EXIT.interrupted : EXIT.pass;
  }
  const smallFile = saveShrunk(terminal, file, shrunk);
  const { failingSeed, events, plan, foundIn } = shrunk;
  print(
    terminal,
    isJson
      ? JSON.stringify({
          seed: failingSeed?.seed ?? null,
          events,
          faults: countFaults(plan),
          foundIn,
          file: smallFile ?? null,
        })
      : describeFailure(shrunk, replayLine(terminal, smallFile ?? file), terminal),
  );
  if (smallFile === undefined) return EXIT.harness;
  return isInterrupted ? EXIT.interrupted : EXIT.violation;
}

export async function shrinkWithProgress(
  terminal: Terminal,
  scenario: Scenario,
  failure: Failure,
  options: ShrinkOptions,
): Promise<Failure | undefined> {
  const progress = createShrinkProgress(terminal);
  try {
    return await shrinkFailure(scenario, failure, { ...options, onProgress: (state) => progress.update(state) });
  } finally {
    progress.end();
  }
}

/** Writes the file beside the original one. If this fails, prints a message and returns undefined. */
export function saveShrunk(terminal: Terminal, original: string, shrunk: Failure): string | undefined {
  try {
    return writeShrunkFailure(original, shrunk);
  } catch (error) {
    printError(terminal, printable(`barksim: cannot write a file beside ${original}: ${describeFileError(error)}`));
    return undefined;
  }
}
