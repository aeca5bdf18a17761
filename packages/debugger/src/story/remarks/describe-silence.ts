/** Reports nodes that have been silent for a long time, which can explain a missed deadline. */
import { addToGroup, groupBy } from '@barksim/checkers/internal';
import type { StoryLine, TimelineEvent, TraceLine } from '@barksim/sim-core';

const MAX_LINES = 3;
/** Minimum number of unanswered messages worth reporting. */
const MIN_MESSAGES = 3;
/** A node is only reported as silent if the silence lasts for more than this fraction of the report's time span. */
const MIN_SHARE = 0.25;

/** Describes silent nodes and unanswered messages. `nodes` are the running nodes involved in the violation. */
export function describeSilence(
  events: readonly TimelineEvent[],
  nodes: readonly string[],
  end: Omit<StoryLine, 'text'>,
): StoryLine[] {
  // The messages that a node has received since it last sent something to their sender.
  const unanswered = new Map<string, TraceLine[]>();
  const lastSent = new Map<string, TimelineEvent>();
  for (const event of events) {
    const { kind, node, from } = event.header;
    if (kind === 'message') addToGroup(unanswered, `${from} ${node}`, event.header);
    for (const line of event.lines) {
      if (line.kind !== 'send') continue;
      unanswered.delete(`${line.to} ${line.from}`);
      lastSent.set(line.from as string, event);
    }
  }
  const frequent = [...unanswered.values()].filter(({ length }) => length >= MIN_MESSAGES).flat();
  const repeated = frequent.filter(({ from, node }) => nodes.includes(from!) || nodes.includes(node!));
  const startMicros = events[0]?.atMicros ?? 0;
  const silent = nodes.filter((node) => {
    const sentAt = lastSent.get(node)?.atMicros ?? startMicros;
    const isLong = end.atMicros - sentAt > MIN_SHARE * (end.atMicros - startMicros);
    return isLong && !repeated.some((message) => message.node === node);
  });
  return [
    ...silent.map((node) => {
      const sent = lastSent.get(node);
      return { ...end, text: `${node} has sent nothing${sent === undefined ? '' : ` since #${sent.index}`}` };
    }),
    ...describeUnanswered(repeated),
  ].slice(0, MAX_LINES);
}

/** Returns one report line per node that stopped replying, timestamped with the first message it didn't answer. */
function describeUnanswered(unanswered: readonly TraceLine[]): StoryLine[] {
  return [...groupBy(unanswered, ({ node }) => node)].map(([receiver, received]) => {
    const senders = [...new Set(received.map(({ from }) => from))].join(', ');
    const { type, i: eventIndex, atMicros } = received.toSorted((a, b) => a.i - b.i)[0]!;
    const messages = `${received.length} messages such as ${type} from ${senders}`;
    return { eventIndex, atMicros, text: `From here on, ${receiver} receives ${messages}, and never replies` };
  });
}
