/** Describes possible reasons why the nodes didn't converge after their faults were healed. */
import { formatMicros, type NodeCycle, type Starvation, type UndeliveredMessages } from '@barksim/sim-core';

/** Maximum number of lines for each kind of problem: undelivered messages, unfired timers and loops. */
const MAX_LINES = 6;
const MAX_STEPS = 8;

/** Returns one line for each undelivered message type, timer that never fired, and node stuck in a loop. */
export function describeStarvation({ undelivered, unfired, cycles }: Starvation): string[] {
  const lines = [
    ...undelivered.slice(0, MAX_LINES).map(undeliveredText),
    ...unfired
      .slice(0, MAX_LINES)
      .map(({ node, type, dueInMicros }) => `${node}'s ${type} timer did not fire: ${dueText(dueInMicros)}`),
    ...cycles.slice(0, MAX_LINES).map(cycleText),
  ];
  if (lines.length === 0)
    lines.push('no obvious cause: messages arrive, timers fire, and no node repeats the same steps');
  return lines;
}

function undeliveredText({ from, to, type, sent, drops }: UndeliveredMessages): string {
  const reasons = Object.entries(drops).map(([reason, times]) => `${times} ${reason}`);
  const why = reasons.length === 0 ? '' : ` (${reasons.join(', ')})`;
  return `${from} sent ${type} to ${to} ${sent} times, and none arrived${why}`;
}

function dueText(dueInMicros: number): string {
  return dueInMicros > 0 ? `it is due ${formatMicros(dueInMicros)} after the end of the run` : 'it is overdue';
}

function cycleText({ node, steps, repeats, periodMicros }: NodeCycle): string {
  const shown = steps.slice(0, MAX_STEPS).join(', ');
  const rest = steps.length > MAX_STEPS ? `, and ${steps.length - MAX_STEPS} more` : '';
  const rate = `every ${formatMicros(periodMicros)}, ${repeats} times until the end`;
  return `${node} repeats these steps ${rate}: ${shown}${rest}`;
}
