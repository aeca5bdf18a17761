/** `barksim explain <file>`: finds the event that decided a failure. */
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
  type Decision,
} from '@barksim/debugger';
import { runAsFound } from '@barksim/fuzzer';
import { callFromEventLoop, Timeline, type Failure, type Scenario } from '@barksim/sim-core';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { debugLine, fileLine } from '../output/command-lines.ts';
import { grouped } from '../output/numbers.ts';
import { createDecisionProgress } from '../output/progress.ts';
import { print, type Terminal } from '../output/terminal.ts';
import { argument, flagOption, type Command, type CommandContext, type TypedOptions } from './command.ts';
import { readFailure } from './replay.ts';
import { JSON_OPTION, SCENARIO_OPTION } from './shared-options.ts';

export const explainCommand: Command = {
  positional: ['file', 'A failure file'],
  options: { ...SCENARIO_OPTION, ...JSON_OPTION },
  examples: [['$0 explain sim/failures/FILE.json', 'Show when it was decided, and what followed']],
  execute: explain,
};

async function explain({ catalog, terminal }: CommandContext, typed: TypedOptions): Promise<ExitStatus> {
  const file = argument(typed, 'file');
  const { scenario, failure } = await readFailure(catalog, file);
  const { timeline, command, isAsFound } = await callFromEventLoop(() => openRun(terminal, scenario, failure, file));
  const decision = await findWithProgress(terminal, timeline);
  const isJson = flagOption(typed, 'json');
  if (decision === undefined) {
    const text = `Gone: ${failure.violation.property} does not fail any more.`;
    print(terminal, isJson ? JSON.stringify({ event: null }) : text);
    return EXIT.pass;
  }
  const story = await callFromEventLoop(() => tellDecision(timeline, decision));
  const { totalEvents: events } = timeline;
  const seed = isAsFound || failure.foundIn === undefined ? (failure.failingSeed?.seed ?? null) : null;
  if (isJson) {
    print(terminal, JSON.stringify({ seed, command, events, ...decision, story: story.map(({ text }) => text) }));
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
    if (timeline.violation?.property === failure.violation.property) return { timeline, command, isAsFound: true };
  }
  const target = targetOfFailure(scenario, failure);
  const command = fileLine(terminal, 'debug', file);
  return { timeline: new Timeline(scenario, target.seed, target), command, isAsFound: false };
}

async function findWithProgress(terminal: Terminal, timeline: Timeline): Promise<Decision | undefined> {
  const progress = createDecisionProgress(terminal);
  try {
    return await findDecision(timeline, (state) => progress.update(state));
  } finally {
    progress.end();
  }
}
