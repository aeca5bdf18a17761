/** Describes events in the Raft paper's vocabulary, by comparing a node's Raft state before and after each event. */
import type { NarratedEvent, Narrator, NodeId } from '@barksim/sim-core';
import { describeElection } from './narration/elections.ts';
import { describeReplication } from './narration/replication.ts';
import { Step } from './narration/step.ts';
import { describeMessage, describeNode } from './narration/words.ts';
import { isPacket, isSegment, MessageDescriber, type Sent } from './packets.ts';
import type { KitOptions, RaftView } from './views.ts';

/** Extends the program's own narrator, `own`, with descriptions of Raft events such as elections. */
export function raftNarrator(kit: KitOptions, servers: readonly NodeId[], own: Narrator = {}): Narrator {
  const { story = {} } = kit;
  const viewOf = (state: unknown): RaftView | undefined => (state === undefined ? undefined : kit.view(state));
  const messages = kit.message && new MessageDescriber(kit);

  function nameMessage(message: Sent): string {
    const view = messages?.describe(message);
    const usual = view ? describeMessage(view, message.type) : own.message?.(message);
    return story.message?.(message) ?? usual ?? message.type;
  }

  /** Names the message that arrives in an event. Returns undefined for a packet whose content is unknown. */
  function nameArrival({ header: { kind, type, data } }: NarratedEvent): string | undefined {
    if (kind !== 'message') return undefined;
    // A segment's own name, such as `connection request`, says nothing about Raft.
    if (isSegment(data as Sent) && !messages?.describe(data as Sent)) return undefined;
    const name = narrator.message?.(data) ?? type;
    return name === type && isPacket(data as Sent) ? undefined : name;
  }

  /** Records each term's leader, the vote requests, and the last recognized message on each link. */
  function remember({ node, header, memory }: NarratedEvent, view: RaftView, text: string | undefined): void {
    if (view.role === 'leader') memory.set(`leader of term ${view.term}`, node);
    if (header.kind !== 'message') return;
    const message = messages?.describe(header.data as Sent);
    if (message?.type === 'request-vote') memory.set(`request of ${header.from} in term ${message.term}`, message);
    if (text !== undefined && text !== header.type) memory.set(`message from ${header.from} to ${node}`, text);
  }

  function describeChange(event: NarratedEvent) {
    const before = viewOf(event.before);
    const after = viewOf(event.after);
    if (!after) return [];
    const messageName = nameArrival(event);
    remember(event, after, messageName);
    const step = new Step(kit, servers, event, { before: before ?? after, after, messageName });
    if (!before) {
      if (after.term > 0) step.say(2, `starts as ${describeNode(kit, after)}`);
    } else if (event.hasBooted) {
      describeRestart(step);
    } else {
      describeElection(step);
      describeReplication(step);
    }
    return step.sentences;
  }

  const narrator: Narrator = {
    ...own,
    ...((messages || story.message) && { message: nameMessage }),
    ...(story.isRoutine && { isRoutine: story.isRoutine }),
    event(event) {
      messages?.follow(event);
      return [...(own.event?.(event) ?? []), ...describeChange(event), ...(story.event?.(event) ?? [])];
    },
    node(state, names) {
      const view = viewOf(state);
      if (!view) return own.node?.(state, names) ?? 'starting';
      const details = kit.describe?.(state);
      return describeNode(kit, view) + (details ? `; ${details}` : '');
    },
    role(state) {
      const role = viewOf(state)?.role;
      if (role === 'pre-candidate') return 'candidate';
      return role === 'leader' || role === 'candidate' ? role : undefined;
    },
  };
  return narrator;
}

function describeRestart(step: Step): void {
  const { kit, before, after } = step;
  const vote = step.nameOf(before.votedFor);
  const hasForgotten = vote !== undefined && after.term === before.term && after.votedFor !== before.votedFor;
  const loss = hasForgotten ? `, and has forgotten its vote for ${vote}` : '';
  step.say(3, `restarts as ${describeNode(kit, after)}${loss}; it was ${describeNode(kit, before)}`);
}
