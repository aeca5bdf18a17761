/** `barksim replay <folder>`: replays a capture from a real cluster and checks its scenario's properties. */
import { describeFailure, withStory } from '@barksim/debugger';
import { asHarnessError } from '@barksim/project';
import { failureOf, FOLLOWS_CAPTURE, formatMicros, runSeed, type RunReport } from '@barksim/sim-core';
import { readCapture } from '../../cli/capture-folder.ts';
import type { CommandContext } from '../../cli/command.ts';
import { runLimited } from '../../cli/limited-run.ts';
import { EXIT, type ExitStatus } from '../../exit-status.ts';
import { replayLine } from '../../output/command-lines.ts';
import { describeLastEvents } from '../../output/last-events.ts';
import { Narration, tracingFor } from '../../output/narration.ts';
import { saveFailure } from '../../output/out-directory.ts';
import { print, printError, printJson } from '../../output/terminal.ts';
import { TraceFile } from '../../output/trace-file.ts';
import type { ReplayArguments } from './replay.ts';

export async function replayCapture(
  { terminal, ...catalog }: CommandContext,
  args: ReplayArguments,
): Promise<ExitStatus> {
  const { file: folder } = args;
  const run = await readCapture(catalog, folder);
  const { scenario, seed, options, omittedCount } = run;
  if (omittedCount > 0)
    printError(terminal, `barksim: skipped ${omittedCount} events that depend on events missing from the capture`);
  const trace = args.trace === undefined ? undefined : new TraceFile(args.trace);
  const narration = args.notes === true ? new Narration() : undefined;
  const report = await runLimited({ ...run, trace, limitMillis: args['seed-time'] }, () =>
    runSeed(scenario, seed, { ...options, ...tracingFor({ trace, narration }) }),
  )
    .catch(asHarnessError(`cannot replay ${folder}`))
    .finally(() => narration?.print(terminal, run));
  const { violations, events } = report;
  const verdict = violations[0]?.property === FOLLOWS_CAPTURE ? 'inconclusive' : report.verdict;
  const failure = verdict === 'violation' ? withStory(scenario, failureOf(scenario, report)!) : undefined;
  const file = failure && saveFailure(terminal, args.out ?? run.failures, failure);
  if (args.json === true)
    printJson(terminal, { scenario: scenario.name, verdict, violations, events, file: file ?? null });
  else if (failure === undefined) print(terminal, describeEnd(report));
  else {
    const appendix = await describeLastEvents(terminal, scenario, failure, args.events);
    const shown = { ...terminal, appendix, showsDetails: args.details === true };
    print(terminal, describeFailure(failure, replayLine(terminal, file ?? folder), shown));
  }
  return trace?.report(terminal, EXIT[verdict]) ?? EXIT[verdict];
}

function describeEnd({ violations: [divergence], inconclusive, events, simulatedMicros }: RunReport): string {
  const repeated = `Replayed ${formatMicros(simulatedMicros)} of cluster activity (${events} events).`;
  if (divergence === undefined) return [`${repeated} No property was violated.`, ...inconclusive].join('\n');
  return [
    `${repeated} Then ${divergence.nodes[0]} diverged from the capture.`,
    `  expected  ${divergence.expected}`,
    `  seen      ${divergence.seen}`,
    'A replay needs the same code that the cluster ran, and cannot reproduce disk errors or power losses.',
  ].join('\n');
}
