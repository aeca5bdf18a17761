/** Produces the `--events` output. */
import { formatTraceLines, RunNodes } from '@barksim/debugger';
import {
  callFromEventLoop,
  replayOptions,
  runSeed,
  type Failure,
  type RunOptions,
  type Scenario,
  type TraceLine,
} from '@barksim/sim-core';
import type { Terminal } from './terminal.ts';

/** Replays a failure, and formats the last `count` events up to its violation. Without a count, nothing runs. */
export async function describeLastEvents(
  { style, width }: Terminal,
  scenario: Scenario,
  failure: Failure | undefined,
  count: number | undefined,
): Promise<string[]> {
  if (failure === undefined || count === undefined) return [];
  const { seed, violation, nodeNames } = failure;
  const lines: TraceLine[] = [];
  let mask = <Value>(value: Value): Value => value;
  const peek: RunOptions['peek'] = (line, latestMask) => {
    mask = latestMask;
    if (line.i > violation.eventIndex - count && line.i <= violation.eventIndex) lines.push(line);
  };
  const options = { ...replayOptions(failure), shortOvertime: { violation, laterEvents: 0 }, peek };
  await callFromEventLoop(() => runSeed(scenario, seed, options));
  const masked = lines.map((line) => ({ ...line, data: mask(line.data), ...(line.fact && { fact: mask(line.fact) }) }));
  const describe = new RunNodes(scenario, failure.plan, failure.options.bug ?? undefined).describePayload;
  return ['', style.strong('The last events'), ...formatTraceLines(masked, { style, width, describe, nodeNames })];
}
