/** `barksim replay <folder>`: repeats the recording of a real cluster, and checks the properties of its scenario. */
import { describeFailure, withStory } from '@barksim/debugger';
import {
  failureOf,
  FOLLOWS_RECORDING,
  formatMicros,
  LAST_EVENTS_KEPT,
  runSeed,
  type RunReport,
} from '@barksim/sim-core';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { readRecording } from '../input/recording-folder.ts';
import { replayLine } from '../output/command-lines.ts';
import { saveFailure } from '../output/out-directory.ts';
import { print, printError, printHarnessError } from '../output/terminal.ts';
import { TraceFile } from '../output/trace-file.ts';
import { UsageError } from '../usage-error.ts';
import { flagOption, pathOption, type CommandContext, type TypedOptions } from './command.ts';
import { seedTime, shownEvents } from './shared-options.ts';
import { runTraced } from './traced-run.ts';

export async function replayRecording(
  { catalog, terminal }: CommandContext,
  folder: string,
  typed: TypedOptions,
): Promise<ExitStatus> {
  if (typed['inspect-brk'] !== undefined)
    throw new UsageError('--inspect-brk needs a failure file: replay the recording without it first');
  const run = await readRecording(catalog, folder);
  const { scenario, seed, options, omittedCount } = run;
  if (omittedCount > 0)
    printError(terminal, `barksim: ${omittedCount} events are left out, because their causes are not recorded`);
  const traceName = pathOption(typed, 'trace');
  const trace = traceName === undefined ? undefined : new TraceFile(traceName);
  const work = (): RunReport =>
    runSeed(scenario, seed, { ...options, lastEvents: LAST_EVENTS_KEPT, ...(trace && { trace: trace.add }) });
  const ended = await runTraced(terminal, { ...run, work, trace, limitMillis: seedTime(typed) });
  if (ended === 'interrupted') return EXIT.interrupted;
  if ('error' in ended) {
    printHarnessError(terminal, `cannot replay ${folder}`, ended.error);
    return EXIT.harness;
  }
  const report = ended.result;
  const { violations, events } = report;
  const verdict = violations[0]?.property === FOLLOWS_RECORDING ? 'inconclusive' : report.verdict;
  const failure = verdict === 'violation' ? withStory(scenario, failureOf(scenario, report)!) : undefined;
  const file = failure && saveFailure(terminal, run.failures, failure);
  if (flagOption(typed, 'json'))
    print(terminal, JSON.stringify({ scenario: scenario.name, verdict, violations, events, file: file ?? null }));
  else if (failure === undefined) print(terminal, describeEnd(report));
  else
    print(
      terminal,
      describeFailure(failure, replayLine(terminal, file ?? folder), { ...terminal, ...shownEvents(typed) }),
    );
  return EXIT[verdict];
}

function describeEnd({ violations: [divergence], inconclusive, events, simulatedMicros }: RunReport): string {
  const repeated = `Repeated ${formatMicros(simulatedMicros)} of the cluster, in ${events} events.`;
  if (divergence === undefined) return [`${repeated} No property is violated.`, ...inconclusive].join('\n');
  return [
    `${repeated} Then ${divergence.nodes[0]} does not follow the recording.`,
    `  expected  ${divergence.expected}`,
    `  seen      ${divergence.seen}`,
    'A replay needs the code that was recorded. It cannot repeat disk errors and power losses.',
  ].join('\n');
}
