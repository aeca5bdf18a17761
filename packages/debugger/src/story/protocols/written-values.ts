/**
 * Follows the values that clients have written through states or messages. A value that is missing has no last
 * writer to walk back to, so this finds where it was stored, and where it vanished.
 */
import { lookUp, type StatePath } from '@barksim/sim-core/internal';
import type { Narration } from '../../model/narration.ts';
import type { RunNodes } from '../../model/run-nodes.ts';
import type { Link } from './causes.ts';

/** Smaller numbers, such as indexes and terms, are all over a state. */
const MIN_NUMBER = 1_000;

export interface WrittenValues {
  /** The values to follow. Only a single operation has written each of them. */
  readonly wanted: readonly unknown[];
  /** The values of all operations. */
  readonly all: readonly unknown[];
}

/** The wanted values are those of the operations that end in the given events. */
export function findWrittenValues(narration: Narration, eventIndexes: readonly (number | undefined)[]): WrittenValues {
  const dataOf = (kind: string, events = narration.events): any[] =>
    events.flatMap(({ lines }) => lines.filter((line) => line.kind === kind).map(({ data }) => data));
  const written = new Map<number, unknown[]>(
    dataOf('invoke').map(({ id, operation }) => [id, leavesOf(operation?.value)]),
  );
  const all = [...written.values()].flat();
  const ended = dataOf(
    'return',
    narration.events.filter(({ index }) => eventIndexes.includes(index)),
  );
  // A read that returns many values is not about any one of them.
  const values = ended.flatMap(({ id, result }) => [...(written.get(id) ?? []), result]);
  const isUnique = (value: unknown): boolean =>
    (typeof value === 'string' || Number(value) >= MIN_NUMBER) && all.filter((each) => each === value).length === 1;
  return { wanted: [...new Set(values)].filter(isUnique), all };
}

/** Returns the events in which a node gets or loses a wanted value. */
export function followInStates(narration: Narration, { wanted, all }: WrittenValues): Link[] {
  return wanted.flatMap((value) => followValue(narration, value, all));
}

/**
 * Returns the events that send a wanted value to a black box that hasn't received it yet, and the restarts of those that
 * have. Only the first lost message on each link counts. The pieces of a stream show no values.
 */
export function followInMessages({ events, fates }: Narration, { wanted }: WrittenValues, nodes: RunNodes): Link[] {
  const receivers = nodes.blackBoxes.filter((name) => nodes.narratorOf(name).piece === undefined);
  return wanted.flatMap((value) => {
    const links: Link[] = [];
    const holders = new Set<string>();
    const lossyLinks = new Set<string>();
    for (const { index, changes } of events) {
      for (const { node, hasBooted } of changes) if (hasBooted && holders.delete(node)) links.push({ index });
      for (const message of fates.sentBy(index)) {
        const { from, to, data } = message.line;
        if (!receivers.includes(to!) || holders.has(to!) || !leavesOf(data).includes(value)) continue;
        const hasArrived = message.arrivals.length > 0;
        if (hasArrived || !lossyLinks.has(`${from} ${to}`)) links.push({ index, message });
        if (hasArrived) holders.add(to!);
        else lossyLinks.add(`${from} ${to}`);
      }
    }
    return links;
  });
}

/** `written` has the values of all operations. */
function followValue({ events, clients }: Narration, wanted: unknown, written: readonly unknown[]): Link[] {
  // The states of a node share their unchanged parts.
  const paths = new WeakMap<object, StatePath | undefined>();
  const pathIn = (value: unknown): StatePath | undefined => {
    if (typeof value !== 'object' || value === null) return value === wanted ? [] : undefined;
    if (!paths.has(value)) {
      const found = partsOf(value).find(([, part]) => pathIn(part) !== undefined);
      paths.set(value, found && [found[0], ...pathIn(found[1])!]);
    }
    return paths.get(value);
  };
  const holders = new Set<string>();
  let isReplaced = false;
  const links = events.flatMap(({ index, changes }) =>
    changes.flatMap(({ node, before, after }): Link | [] => {
      if (before === after || clients.has(node)) return [];
      const [old, now] = [pathIn(before), pathIn(after)];
      if ((old === undefined) === (now === undefined)) return [];
      if (now === undefined) holders.delete(node);
      else holders.add(node);
      const successor = old && lookUp(after, old);
      isReplaced = successor?.found === true && written.includes(successor.value);
      return { index, value: { node, path: (now ?? old)! } };
    }),
  );
  // A value that a later write has replaced is not lost.
  const isLost = links.length > 0 && holders.size === 0 && !isReplaced;
  return isLost ? links.with(-1, { ...links.at(-1)!, losesLastCopy: true }) : links;
}

function partsOf(value: object): [StatePath[number], unknown][] {
  if (value instanceof Map) return [...value];
  return value instanceof Set || Array.isArray(value) ? [...[...value].entries()] : Object.entries(value);
}

function leavesOf(value: unknown): unknown[] {
  return typeof value === 'object' && value !== null ? partsOf(value).flatMap(([, part]) => leavesOf(part)) : [value];
}
