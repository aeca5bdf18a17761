/**
 * Infers dependencies and anomalies from reads of lists (Kingsbury and Alvaro, VLDB 2020, sections 4 and 5). Every
 * element is appended once, so a read shows the order of all earlier appends. The longest read of a key determines its
 * version order, and the other reads must be prefixes of it. Committed appends that no read shows come after the
 * longest read.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { addToGroup } from '../history/add-to-group.ts';
import type { Inference } from './check-anomalies.ts';
import { READ_WRITE, WRITE_READ, WRITE_WRITE, type ListStep } from './dependency-graph.ts';
import {
  indexWrites,
  nameOf,
  type Transaction,
  type TransactionStep,
  type Write,
  type WriteIndex,
} from './transaction.ts';

interface ListRead {
  /** Index of the transaction. */
  readonly by: number;
  readonly reader: Transaction;
  readonly elements: readonly string[];
  readonly step: TransactionStep;
  /** Whether this is the transaction's first read of the key. Later reads also include its own appends. */
  readonly isFirst: boolean;
  /** Whether the transaction starts with this read of the key, and then appends to it. */
  readonly startsUpdate: boolean;
}

/** The reads and appends of one key. */
interface KeyHistory extends Inference {
  readonly transactions: readonly Transaction[];
  readonly label: string;
  /** The append that added each element. */
  readonly appends: ReadonlyMap<string, Write>;
  readonly reads: readonly ListRead[];
  /** The transactions that have committed, including those that timed out but whose appends were read. */
  readonly committed: ReadonlySet<number | undefined>;
}

export function inferListVersions(transactions: readonly Transaction[], inference: Inference): void {
  const writes = indexWrites(transactions, 'append');
  const readsByKey = new Map<string, ListRead[]>();
  for (const [by, reader] of transactions.entries()) {
    if (reader.outcome !== 'committed') continue;
    const known = reader.steps.filter(({ f, value }) => f === 'append' || value !== undefined);
    for (const [key, steps] of Map.groupBy(known, (step) => canonicalText(step.key)))
      for (const read of checkOwnSteps(reader, by, steps, inference)) addToGroup(readsByKey, key, read);
  }
  const committed = findCommitted(transactions, writes, readsByKey);
  for (const [key, reads] of readsByKey) {
    const label = describeValue(reads[0]!.step.key);
    const history = { ...inference, transactions, label, reads, committed, appends: writes.get(key) ?? new Map() };
    for (const read of reads) checkElements(history, read);
    const order = findVersionOrder(history);
    checkDirtyUpdate(history, order);
    checkLostUpdate(history);
    addDependencies(history, order);
  }
}

function findCommitted(
  transactions: readonly Transaction[],
  writes: WriteIndex,
  readsByKey: ReadonlyMap<string, readonly ListRead[]>,
): Set<number> {
  const committed = new Set(transactions.flatMap(({ outcome }, by) => (outcome === 'committed' ? by : [])));
  for (const [key, reads] of readsByKey)
    for (const element of longestOf(reads).elements) {
      const by = writes.get(key)?.get(element)?.by;
      if (by !== undefined && transactions[by]!.outcome === 'unknown') committed.add(by);
    }
  return committed;
}

function longestOf(reads: readonly ListRead[]): ListRead {
  return reads.reduce((best, read) => (read.elements.length > best.elements.length ? read : best));
}

function describeRead({ reader, step }: ListRead): string {
  return `${nameOf(reader)} read ${describeValue(step.key)} = ${describeValue(step.value)}`;
}

/**
 * Checks a transaction's steps on one key, and returns its reads. Each read must return what the transaction last read,
 * followed by its own appends since then.
 */
function checkOwnSteps(reader: Transaction, by: number, steps: TransactionStep[], { report }: Inference): ListRead[] {
  const reads: ListRead[] = [];
  let expected: readonly string[] = [];
  for (const [place, step] of steps.entries()) {
    if (step.f === 'append') {
      expected = [...expected, canonicalText(step.value)];
      continue;
    }
    const elements = ((step.value ?? []) as readonly unknown[]).map(canonicalText);
    const laterAppends = steps.slice(place).filter(({ f }) => f === 'append');
    const isFirst = reads.length === 0;
    const read = { by, reader, elements, step, isFirst, startsUpdate: place === 0 && laterAppends.length > 0 };
    const compared = isFirst ? elements.slice(Math.max(0, elements.length - expected.length)) : elements;
    if (compared.join() !== expected.join()) {
      const requirement = `the list must ${isFirst ? 'end with' : 'be'} [${expected.join(' ')}]`;
      report('internal', `${describeRead(read)}, but given its earlier steps, ${requirement}`, [reader]);
    }
    const later = laterAppends.find(({ value }) => elements.includes(canonicalText(value)));
    if (later !== undefined)
      report('future-read', `${describeRead(read)} before it appended ${describeValue(later.value)} itself`, [reader]);
    expected = elements;
    reads.push(read);
  }
  return reads;
}

function writerOf({ transactions, appends }: KeyHistory, element: string): Transaction | undefined {
  const append = appends.get(element);
  return append && transactions[append.by];
}

function checkElements(history: KeyHistory, read: ListRead): void {
  const report = (name: string, reason: string, ...others: Transaction[]): void =>
    history.report(name, `${describeRead(read)}, ${reason}`, [read.reader, ...others]);
  const seen = new Set<string>();
  for (const element of read.elements) {
    if (seen.has(element)) report('duplicate-elements', `which contains ${element} twice`);
    seen.add(element);
    const writer = writerOf(history, element);
    if (writer === undefined) report('garbage-read', `but ${element} was never appended`);
    else if (writer.outcome === 'aborted')
      report('G1a', `but ${nameOf(writer)}, which appended ${element}, was aborted`, writer);
  }
  const last = read.elements.at(-1) ?? '';
  if (history.appends.get(last)?.isFinal !== false) return;
  const writer = writerOf(history, last)!;
  if (writer !== read.reader) report('G1b', `but ${nameOf(writer)} appended more after ${last}`, writer);
}

/** Returns the elements of the longest read. Reports an anomaly if another read isn't a prefix of it. */
function findVersionOrder({ reads, label, report }: KeyHistory): readonly string[] {
  const longest = longestOf(reads);
  const other = reads.find(({ elements }) => !isPrefix(elements, longest.elements));
  if (other !== undefined) {
    const readers = [...new Set([other.reader, longest.reader])];
    const place = other.elements.findIndex((element, at) => element !== longest.elements[at]);
    const [one, another] = [other, longest].map(({ reader, elements }) => `${nameOf(reader)} read ${elements[place]}`);
    report('incompatible-order', `${one} as element ${place + 1} of ${label}, but ${another}`, readers);
  }
  return longest.elements;
}

function isPrefix(elements: readonly string[], order: readonly string[]): boolean {
  return elements.every((element, place) => element === order[place]);
}

/** Reports a committed append that follows an aborted one. */
function checkDirtyUpdate(history: KeyHistory, order: readonly string[]): void {
  for (let place = 1; place < order.length; place += 1) {
    const first = writerOf(history, order[place - 1]!);
    const second = writerOf(history, order[place]!);
    if (first?.outcome !== 'aborted' || second?.outcome !== 'committed') continue;
    const explanation =
      `${nameOf(second)} appended ${order[place]!} to ${history.label} ` +
      `after ${order[place - 1]!} from ${nameOf(first)}, which was aborted`;
    history.report('dirty-update', explanation, [second, first]);
  }
}

/** Reports committed transactions that read the same version and then appended to it. */
function checkLostUpdate({ reads, label, report }: KeyHistory): void {
  const updates = reads.filter(({ startsUpdate }) => startsUpdate);
  for (const rivals of Map.groupBy(updates, ({ elements }) => elements.join()).values()) {
    if (rivals.length < 2) continue;
    const members = rivals.map(({ reader }) => reader);
    const names = members.map(nameOf).join(' and ');
    const version = describeValue(rivals[0]!.step.value);
    report('lost-update', `${names} read ${label} = ${version} and appended to it`, members);
  }
}

function addDependencies(history: KeyHistory, order: readonly string[]): void {
  const { appends, reads, label, graph, committed } = history;
  const nodeOf = (element = ''): number | undefined => appends.get(element)?.by;
  const shown = new Set(order);
  const unseen = [...appends.keys()].filter((element) => !shown.has(element) && committed.has(nodeOf(element)));
  /** Returns the elements that may directly follow the first `length` elements. */
  const following = (length: number): string[] => (length < order.length ? [order[length]!] : unseen);
  const stepTo = (later: string, place: number): ListStep => ({
    list: label,
    later,
    place,
    isUnseen: !shown.has(later),
  });
  for (const [place, element] of order.entries())
    for (const next of following(place + 1))
      graph.add(nodeOf(element), nodeOf(next), WRITE_WRITE, { ...stepTo(next, place + 1), earlier: element });
  for (const { by, elements } of reads.filter(({ isFirst }) => isFirst)) {
    // Leave out the trailing elements that the reader appended itself.
    const seen = elements.slice(0, elements.findLastIndex((element) => nodeOf(element) !== by) + 1);
    graph.add(nodeOf(seen.at(-1)), by, WRITE_READ, `${label}: ${seen.at(-1)}`);
    if (!isPrefix(seen, order)) continue;
    for (const next of following(seen.length)) graph.add(by, nodeOf(next), READ_WRITE, stepTo(next, seen.length));
  }
}
