/** `barksim replay --explain`: finds the event that decided a failure. */
import {
  drawRisk,
  findDecision,
  formatStory,
  printable,
  summarizeDecision,
  targetOfFailure,
  targetOfSeed,
  tellDecision,
  wrapped,
} from '@barksim/debugger';
import { runAsFound } from '@barksim/fuzzer';
import { callFromEventLoop, Timeline, titleOf, type Failure, type Scenario } from '@barksim/sim-core';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import type { FailureWithScenario } from '../input/failure-file.ts';
import { debugLine, fileLine } from '../output/command-lines.ts';
import { grouped } from '../output/numbers.ts';
import { createDecisionProgress, withProgress } from '../output/progress.ts';
import { print, printJson, type Terminal } from '../output/terminal.ts';
import type { ReplayArguments } from './replay.ts';

export async function explainFailure(
  terminal: Terminal,
  { scenario, failure }: FailureWithScenario,
  { file, json }: ReplayArguments,
): Promise<ExitStatus> {
  const { timeline, command, isAsFound } = await callFromEventLoop(() => openRun(terminal, scenario, failure, file));
  const decision = await withProgress(createDecisionProgress(terminal), (onProgress) =>
    findDecision(timeline, onProgress),
  );
  if (decision === undefined) {
    const text = `Gone: ${failure.violation.property} does not fail any more.`;
    print(terminal, json === true ? JSON.stringify({ event: null }) : text);
    return EXIT.pass;
  }
  const story = await callFromEventLoop(() => tellDecision(timeline, decision));
  const { totalEvents: events } = timeline;
  const seed = isAsFound || failure.foundIn === undefined ? (failure.failingSeed?.seed ?? null) : null;
  if (json === true) {
    printJson(terminal, { seed, command, events, ...decision, story: story.map(({ text }) => text) });
    return EXIT.violation;
  }
  const { style, width } = terminal;
  const lines = [
    style.strong(summarizeDecision(decision)),
    ...(isAsFound ? [`In the run as found, with seed ${printable(timeline.seed)} and ${grouped(events)} events`] : []),
    '',
    ...formatStory({ lines: story, nodes: [] }, style, width),
    '',
    style.strong(wrapped(printable(`Risk that ${failure.violation.property} fails, after each event`), width)),
    ...drawRisk(decision).map((line) => `  ${line}`),
    '',
    `To go there: ${command}, then type goto ${decision.event}`,
  ];
  print(terminal, lines.join('\n'));
  return EXIT.violation;
}

interface ExplainedRun {
  readonly timeline: Timeline;
  /** Opens the run in the debugger. */
  readonly command: string;
  /** Whether this is the run before shrinking. */
  readonly isAsFound: boolean;
}

/** In a shrunk run, the plan decides nearly everything. So this explains the run as found, if it still fails. */
function openRun(terminal: Terminal, scenario: Scenario, failure: Failure, file: string): ExplainedRun {
  const found = runAsFound(failure);
  if (found !== undefined) {
    const timeline = new Timeline(scenario, found.seed, targetOfSeed(scenario, found.seed, found.options));
    const command = debugLine(terminal, scenario.name, found.seed, found.options);
    if (timeline.violation && titleOf(timeline.violation) === titleOf(failure.violation))
      return { timeline, command, isAsFound: true };
  }
  const target = targetOfFailure(scenario, failure);
  const command = fileLine(terminal, 'debug', file);
  return { timeline: new Timeline(scenario, target.seed, target), command, isAsFound: false };
}
