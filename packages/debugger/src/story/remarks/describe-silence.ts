/** Reports nodes that have stopped replying, which can explain a missed deadline. */
import { addToGroup, groupBy } from '@barksim/checkers/internal';
import type { StoryLine, TimelineEvent, TraceLine } from '@barksim/sim-core';

const MAX_LINES = 3;
/** Minimum number of unanswered messages worth reporting. */
const MIN_MESSAGES = 3;

/**
 * Returns one line per node that stopped replying, timestamped with the first message it didn't answer. `nodes` are the
 * running nodes involved in the violation.
 */
export function describeSilence(events: readonly TimelineEvent[], nodes: readonly string[]): StoryLine[] {
  // The messages that a node has received since it last sent something to their sender.
  const unanswered = new Map<string, TraceLine[]>();
  for (const { header, lines } of events) {
    if (header.kind === 'message') addToGroup(unanswered, `${header.from} ${header.node}`, header);
    for (const { kind, from, to } of lines) if (kind === 'send') unanswered.delete(`${to} ${from}`);
  }
  const frequent = [...unanswered.values()].filter(({ length }) => length >= MIN_MESSAGES).flat();
  const repeated = frequent.filter(({ from, node }) => nodes.includes(from!) || nodes.includes(node!));
  return [...groupBy(repeated, ({ node }) => node)].slice(0, MAX_LINES).map(([receiver, received]) => {
    const senders = [...new Set(received.map(({ from }) => from))].join(', ');
    const { type, i: eventIndex, atMicros } = received.toSorted((a, b) => a.i - b.i)[0]!;
    const messages = `${received.length} messages such as ${type} from ${senders}`;
    return { eventIndex, atMicros, text: `From here on, ${receiver} receives ${messages}, and never replies` };
  });
}
