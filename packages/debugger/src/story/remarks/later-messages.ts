/**
 * Describes the messages that repeat while a run waits for a failed check to hold. The story would otherwise omit them,
 * because its events stop at the point where the check first failed.
 */
import { formatMicros, runSeed, type TraceLine } from '@barksim/sim-core';
import { LATER_EVENTS } from '../../model/run-model.ts';
import { describeValue } from '../../rendering/short-values.ts';
import type { Steps } from '../facts/steps.ts';
import { wordsIn } from '../facts/values.ts';

const MIN_REPEATS = 3;
const MAX_LINES = 4;
const MESSAGE_WIDTH = 120;
/** A longer string in a message is usually an encoded payload, which would crowd out the other fields. */
const MAX_STRING_LENGTH = 40;

/** Returns a line for each sender, receiver and message type. Prefers the nodes that the violation names. */
export function describeLaterMessages(steps: Steps): string[] {
  const { nodes } = steps.model;
  const violation = steps.model.violation!;
  const routes = Map.groupBy(findLaterMessages(steps), ({ from, to, type }) => `${from} ${to} ${type}`);
  const repeated = [...routes.values()].filter(({ length }) => length >= MIN_REPEATS);
  const named = new Set([...violation.nodes, ...wordsIn(violation.seen)]);
  const countNamed = ([line]: TraceLine[]): number => [line!.from!, line!.to!].filter((end) => named.has(end)).length;
  const mostNamed = Math.max(...repeated.map(countNamed));
  const relevant = repeated.filter((lines) => countNamed(lines) === mostNamed);
  // Keep requests next to their replies, and start with the busiest pair of nodes.
  const pairs = [...Map.groupBy(relevant, ([line]) => [line!.from!, line!.to!].sort().join()).values()];
  const ordered = pairs.sort((left, right) => right.flat().length - left.flat().length).flat();
  return ordered.slice(0, MAX_LINES).map((lines) => {
    const last = lines.at(-1)!;
    const intro = `Afterward, ${last.from} keeps sending ${last.type} to ${last.to}`;
    const count = `${lines.length} times by ${formatMicros(last.atMicros)}`;
    return `${intro} (${count}). The last one: ${nodes.nameMessage(last, describeFields)}`;
  });
}

/** Repeats the run until a little after the violation. Returns nothing if the run didn't wait for the check. */
function findLaterMessages(steps: Steps): TraceLine[] {
  const { nodes, timeline } = steps.model;
  const violation = steps.model.violation!;
  const { scenario, seed, plan, bug } = timeline;
  // A process's calls are described elsewhere, and a Linux program may not be available to run again.
  const hasProcesses = nodes.blackBoxes.length > 0 || nodes.names.some((node) => steps.isProcess(node));
  if (!steps.isStandstill || hasProcesses || scenario.plannedEndMicros === undefined) return [];
  const sent: TraceLine[] = [];
  const trace = (line: TraceLine): void => {
    if (line.i > violation.eventIndex && line.kind === 'send' && line.from !== line.to) sent.push(line);
  };
  const shortOvertime = { violation, laterEvents: LATER_EVENTS };
  const { violations } = runSeed(scenario, seed, { plan, shortOvertime, trace, ...(bug !== undefined && { bug }) });
  // The original run may have been cut short with --until.
  return violations.some(({ eventIndex }) => eventIndex === violation.eventIndex) ? sent : [];
}

function describeFields({ data }: TraceLine): string {
  const isLong = (value: unknown): boolean => typeof value === 'string' && value.length > MAX_STRING_LENGTH;
  const fields = Object.entries(data as object).filter(([name, value]) => name !== 'type' && !isLong(value));
  return describeValue(Object.fromEntries(fields), { width: MESSAGE_WIDTH });
}
