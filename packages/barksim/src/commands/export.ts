/** `barksim export <file>`: writes a failing run for other tools, and for issues and READMEs. */
import { EXPORT_FORMATS, exportFailure, MAX_EXPORTED_EVENTS, type ExportFormat } from '@barksim/debugger';
import { failureOf, originOf, replayOptions, runSeed } from '@barksim/sim-core';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { print, printHarnessError } from '../output/terminal.ts';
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
import { SCENARIO_OPTION, SEED_TIME_OPTION, seedTime } from './shared-options.ts';
import { runTraced } from './traced-run.ts';

export const exportCommand: Command = {
  positional: ['file', 'A failure file'],
  options: {
    format: valueOption(`One of ${EXPORT_FORMATS.join(', ')}`, { default: 'mermaid' }),
    all: { type: 'boolean', describe: 'Export all events up to the violation, not only those of the story' },
    ...SCENARIO_OPTION,
    ...SEED_TIME_OPTION,
  },
  examples: [
    ['$0 export FILE', 'Print a diagram for an issue on GitHub'],
    ['$0 export FILE --format svg > failure.svg', 'Draw a picture'],
    ['$0 export FILE --format perfetto --all > run.json', 'Write the whole run for ui.perfetto.dev'],
  ],
  execute: exportRun,
};

async function exportRun({ catalog, terminal }: CommandContext, typed: TypedOptions): Promise<ExitStatus> {
  const file = argument(typed, 'file');
  const format = parseFormat(textOption(typed, 'format') as string);
  const isComplete = flagOption(typed, 'all');
  const { failure: recorded, scenario, catalogUrl } = await readFailure(catalog, file);
  const { seed } = recorded;
  const options = replayOptions(recorded);
  const ended = await runTraced(terminal, {
    work: () => {
      // The code may have changed since the failure was saved.
      const failure = failureOf(scenario, runSeed(scenario, seed, options));
      if (failure === undefined)
        throw new UsageError(`cannot export ${file}: ${recorded.violation.property} does not fail any more`);
      const { eventIndex } = failure.violation;
      if (isComplete && eventIndex > MAX_EXPORTED_EVENTS)
        throw new UsageError(
          `cannot export all ${eventIndex} events: expected at most ${MAX_EXPORTED_EVENTS}; omit --all, or run \`barksim shrink\` first`,
        );
      return exportFailure(scenario, { ...failure, ...originOf(recorded) }, { format, isComplete });
    },
    trace: undefined,
    limitMillis: seedTime(typed),
    scenario,
    seed,
    options,
    catalogUrl,
  });
  if (ended === 'interrupted') return EXIT.interrupted;
  if ('error' in ended) {
    if (ended.error instanceof UsageError) throw ended.error;
    printHarnessError(terminal, `cannot export ${file}`, ended.error);
    return EXIT.harness;
  }
  print(terminal, ended.result.trimEnd());
  return EXIT.pass;
}

function parseFormat(typed: string): ExportFormat {
  const format = EXPORT_FORMATS.find((name) => name === typed);
  if (format === undefined)
    throw new UsageError(`invalid --format ${JSON.stringify(typed)}: expected one of ${EXPORT_FORMATS.join(', ')}`);
  return format;
}
