/** Describes who has sent nothing for a long time. Explains why a deadline has passed. */
import type { Micros, TimelineEvent } from '@barksim/sim-core';

const MAX_LINES = 3;
/** Fewer messages without a reply are not unusual. */
const MIN_MESSAGES = 3;
/** A node that was silent for a smaller share of the story is not told. */
const MIN_SHARE = 0.25;

/** Messages that a node has received since it last sent something to their sender. */
interface Unanswered {
  readonly from: string;
  readonly to: string;
  readonly type: string;
  readonly firstIndex: number;
  count: number;
}

/** `nodes` are the running nodes that the violation involves. */
export function describeSilence(
  events: readonly TimelineEvent[],
  nodes: readonly string[],
  endMicros: Micros,
): string[] {
  const unanswered = new Map<string, Unanswered>();
  const lastSent = new Map<string, TimelineEvent>();
  for (const event of events) {
    const { kind, node, from, type } = event.header;
    if (kind === 'message') {
      const [key, sender, receiver] = [`${from} ${node}`, from as string, node as string];
      const known = unanswered.get(key);
      if (known === undefined)
        unanswered.set(key, { from: sender, to: receiver, type: type as string, firstIndex: event.index, count: 1 });
      else known.count += 1;
    }
    for (const line of event.lines) {
      if (line.kind !== 'send') continue;
      unanswered.delete(`${line.to} ${line.from}`);
      lastSent.set(line.from as string, event);
    }
  }
  const repeated = [...unanswered.values()].filter(
    ({ from, to, count }) => count >= MIN_MESSAGES && (nodes.includes(from) || nodes.includes(to)),
  );
  const startMicros = events[0]?.atMicros ?? 0;
  const silent = nodes.filter((node) => {
    const sentAt = lastSent.get(node)?.atMicros ?? startMicros;
    const isLong = endMicros - sentAt > MIN_SHARE * (endMicros - startMicros);
    return isLong && !repeated.some(({ to }) => to === node);
  });
  return [
    ...silent.map((node) => {
      const sent = lastSent.get(node);
      return `${node} has sent nothing${sent === undefined ? '' : ` since #${sent.index}`}`;
    }),
    ...describeUnanswered(repeated),
  ].slice(0, MAX_LINES);
}

/** Returns a sentence for each receiver. */
function describeUnanswered(unanswered: readonly Unanswered[]): string[] {
  return [...new Set(unanswered.map(({ to }) => to))].map((receiver) => {
    const toReceiver = unanswered.filter(({ to }) => to === receiver);
    const count = toReceiver.reduce((sum, each) => sum + each.count, 0);
    const first = Math.min(...toReceiver.map(({ firstIndex }) => firstIndex));
    const senders = toReceiver.map(({ from }) => from).join(', ');
    const { type } = toReceiver[0] as Unanswered;
    return `${receiver} has received ${count} messages such as ${type} from ${senders} since #${first}, and has sent none back`;
  });
}
