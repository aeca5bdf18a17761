/** Merges sentences that repeat, so that a story needs fewer lines. */
import { withRemark, type NodeSentence } from '../model/run-event.ts';

/** Sentences further apart are not merged. */
const MAX_DISTANCE = 20;

export interface MergedSentence extends NodeSentence {
  /** Number of equal sentences that were merged into this one. Default: 1. */
  readonly count?: number;
  /** The sentences of single nodes that were merged into this one. */
  readonly members?: readonly NodeSentence[];
}

/** Returns the sentence without the node at its start. */
export function predicateOf({ node, text }: MergedSentence): string {
  return text.startsWith(node) ? text.slice(node.length) : text;
}

/** Makes sentences fewer where that loses nothing. Leaves those of event `last` alone: they are about the violation. */
export function mergeSentences(events: readonly MergedSentence[], last: number): MergedSentence[] {
  const told = omitStarts(events);
  const isEnding = ({ eventIndex }: MergedSentence): boolean => eventIndex === last;
  return [...mergeNodes(mergeRepeated(told.filter((event) => !isEnding(event)))), ...told.filter(isEnding)];
}

/** Merges equal sentences about the same node, if there is no other one between them: `c1 repeats get "x", 3 times`. */
function mergeRepeated(events: readonly MergedSentence[]): MergedSentence[] {
  const runs: { readonly first: MergedSentence; count: number }[] = [];
  const lastOfNode = new Map<string, (typeof runs)[number]>();
  for (const event of events) {
    const last = lastOfNode.get(event.node);
    if (last?.first.text === event.text) {
      last.count += 1;
      continue;
    }
    const run = { first: event, count: 1 };
    runs.push(run);
    lastOfNode.set(event.node, run);
  }
  return runs.map(({ first, count }) => (count === 1 ? first : { ...first, count }));
}

/** Merges sentences that differ only in the node: `each of n1 and n2 votes for n3`. */
function mergeNodes(events: readonly MergedSentence[]): MergedSentence[] {
  const groups: { readonly members: MergedSentence[]; readonly place: number }[] = [];
  const latest = new Map<string, (typeof groups)[number]>();
  for (const [place, event] of events.entries()) {
    const predicate = `${predicateOf(event)} ${event.count}`;
    const same = latest.get(predicate);
    const isOperation = event.startOf !== undefined || event.endOf !== undefined;
    const isNear =
      same !== undefined && place - same.place <= MAX_DISTANCE && !same.members.some(({ node }) => node === event.node);
    if (isNear && !isOperation) {
      same.members.push(event);
      continue;
    }
    const group = { members: [event], place };
    groups.push(group);
    latest.set(predicate, group);
  }
  return groups.map(({ members }) => {
    const first = members[0] as MergedSentence;
    if (members.length === 1) return first;
    const nodes = members.map(({ node }) => node).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
    const names = `${nodes.slice(0, -1).join(', ')} and ${nodes.at(-1)}`;
    return { ...first, text: `each of ${names}${predicateOf(first)}`, members };
  });
}

/** Adds the number of times to a merged sentence. */
export function describeCount(event: MergedSentence): MergedSentence {
  const { count = 1, text } = event;
  return count === 1 ? event : { ...event, text: withRemark(text, `${count} times`) };
}

/** Omits the start of an operation if its end follows soon. */
function omitStarts(events: readonly MergedSentence[]): MergedSentence[] {
  const ends = new Map(events.map(({ endOf }, place) => [endOf, place]));
  return events.filter(
    ({ startOf }, place) => startOf === undefined || (ends.get(startOf) ?? Infinity) - place > MAX_DISTANCE,
  );
}
