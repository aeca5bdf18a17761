/** Merges sentences that repeat, so that a story needs fewer lines. */
import { identityOf, predicateOf } from '../model/gist.ts';
import { withRemark, type NodeSentence, type PlacedSentence } from '../model/run-event.ts';

/** Sentences further apart are not merged. */
const MAX_DISTANCE = 20;
/** If a node does the same more often, such as starting elections, only the last time is told. */
export const MAX_REPEATS = 2;

export interface MergedSentence extends NodeSentence {
  /** Number of equal sentences that were merged into this one. Default: 1. */
  readonly count?: number;
  /** The event of the last of these. */
  readonly lastIndex?: number;
  /** The sentences of single nodes that were merged into this one. */
  readonly members?: readonly NodeSentence[];
}

/** Makes sentences fewer where that loses nothing. Leaves those of event `last` alone: they are about the violation. */
export function mergeSentences(events: readonly MergedSentence[], last: number): MergedSentence[] {
  const told = omitStarts(events);
  const isEnding = ({ eventIndex }: MergedSentence): boolean => eventIndex === last;
  return [...mergeNodes(mergeRepeated(told.filter((event) => !isEnding(event)))), ...told.filter(isEnding)];
}

/** Merges equal sentences about the same node, if there is no other one between them: `c1 repeats get "x", 3 times`. */
function mergeRepeated(events: readonly MergedSentence[]): MergedSentence[] {
  const runs: { readonly first: MergedSentence; count: number; lastIndex: number }[] = [];
  const lastOfNode = new Map<string, (typeof runs)[number]>();
  for (const event of events) {
    const last = lastOfNode.get(event.node);
    if (last !== undefined && identityOf(last.first) === identityOf(event)) {
      last.count += 1;
      last.lastIndex = event.eventIndex;
      continue;
    }
    const run = { first: event, count: 1, lastIndex: event.eventIndex };
    runs.push(run);
    lastOfNode.set(event.node, run);
  }
  return runs.map(({ first, ...repeats }) => (repeats.count === 1 ? first : { ...first, ...repeats }));
}

/** Merges sentences that differ only in the node: `each of n1 and n2 votes for n3`. */
function mergeNodes(events: readonly MergedSentence[]): MergedSentence[] {
  const groups: { readonly members: MergedSentence[]; readonly place: number }[] = [];
  const latest = new Map<string, (typeof groups)[number]>();
  const loops = findLoops(events);
  for (const [place, event] of events.entries()) {
    const predicate = `${identityOf(event)} ${event.count}`;
    const same = latest.get(predicate);
    const isOperation = event.startOf !== undefined || event.endOf !== undefined;
    const isNear =
      same !== undefined && place - same.place <= MAX_DISTANCE && !same.members.some(({ node }) => node === event.node);
    if (isNear && !isOperation && !loops.has(event) && !loops.has(same.members[0]!)) {
      same.members.push(event);
      continue;
    }
    const group = { members: [event], place };
    groups.push(group);
    latest.set(predicate, group);
  }
  return groups.map(({ members }) => {
    const first = members[0] as MergedSentence;
    return members.length === 1 ? first : { ...first, text: `${subjectOf(members)}${predicateOf(first)}`, members };
  });
}

/**
 * Returns the sentences that their node keeps repeating, such as the error of a crash loop, except for turning points.
 * They are counted for each node. If they were merged, a story would tell them once for each set of nodes.
 */
function findLoops(events: readonly MergedSentence[]): Set<MergedSentence> {
  const keys = events.map((event) => `${event.node} ${identityOf(event)}`);
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  return new Set(events.filter(({ importance }, place) => importance < 3 && counts.get(keys[place]!)! > MAX_REPEATS));
}

/** Such as `each of n1 and n2`. */
function subjectOf(members: readonly NodeSentence[]): string {
  const nodes = members.map(({ node }) => node).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  return nodes.length === 1 ? nodes[0]! : `each of ${nodes.slice(0, -1).join(', ')} and ${nodes.at(-1)}`;
}

/**
 * Makes the order of a story true. A sentence about several nodes is split where another line lies between them. A
 * sentence that repeats says how often, and until when if that is beyond the next line.
 */
export function keepOrder<Line extends PlacedSentence & Partial<MergedSentence>>(lines: readonly Line[]): Line[] {
  const parts = lines.flatMap((line) => (line.members ?? [line]).map((member) => ({ line, member })));
  const runs: { readonly line: Line; readonly members: PlacedSentence[] }[] = [];
  for (const { line, member } of parts.sort((a, b) => a.member.eventIndex - b.member.eventIndex)) {
    if (runs.at(-1)?.line === line) runs.at(-1)!.members.push(member);
    else runs.push({ line, members: [member] });
  }
  return runs.map(({ line, members: all }, place): Line => {
    const members = all as MergedSentence[];
    const { eventIndex, atMicros, node } = members[0]!;
    const lastIndex = Math.max(...members.map((member) => member.lastIndex ?? 0));
    const goesOn = lastIndex > (runs[place + 1]?.members[0]!.eventIndex ?? Infinity);
    const { count = 1 } = line;
    const told = count === 1 ? line : withRemark(line, `${count} times${goesOn ? ` until #${lastIndex}` : ''}`);
    if (line.members === undefined) return told;
    return { ...told, eventIndex, atMicros, node, text: subjectOf(members) + predicateOf(members[0]!), members };
  });
}

/** Omits the start of an operation if its end follows soon. */
function omitStarts(events: readonly MergedSentence[]): MergedSentence[] {
  const ends = new Map(events.map(({ endOf }, place) => [endOf, place]));
  return events.filter(
    ({ startOf }, place) => startOf === undefined || (ends.get(startOf) ?? Infinity) - place > MAX_DISTANCE,
  );
}
