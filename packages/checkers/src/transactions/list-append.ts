/**
 * Infers dependencies and anomalies from reads of lists (Kingsbury and Alvaro, VLDB 2020, sections 4 and 5). Every
 * element is appended once, so a read shows the order of all earlier appends. The longest read of a key determines its
 * version order, and the other reads must be prefixes of it. Committed appends that no read shows come after the
 * longest read.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { addToGroup } from '../history/group-by.ts';
import type { Anomaly, Inference } from './check-anomalies.ts';
import { READ_WRITE, WRITE_READ, WRITE_WRITE, type Dependency } from './dependency-graph.ts';
import { nameOf, validateSteps, type Transaction, type TransactionStep } from './transaction.ts';

interface Append {
  /** Index of the transaction. */
  readonly by: number;
  /** Whether this is the transaction's last append to the key. */
  readonly isFinal: boolean;
}

interface ListRead {
  /** Index of the transaction. */
  readonly by: number;
  readonly elements: readonly string[];
  readonly step: TransactionStep;
}

interface KeyHistory {
  readonly key: unknown;
  /** The append that added each element. */
  readonly appends: Map<string, Append>;
  readonly reads: ListRead[];
}

export function inferListVersions(transactions: readonly Transaction[]): Inference {
  validateSteps(transactions, 'append');
  const anomalies: Anomaly[] = [];
  const dependencies: Dependency[] = [];
  const keys = new Map<string, KeyHistory>();
  for (const [by, transaction] of transactions.entries()) collect(keys, transaction, by);
  for (const transaction of transactions)
    if (transaction.outcome === 'committed') checkInternal(transaction, anomalies);
  for (const history of keys.values()) new ListKey(transactions, history, anomalies, dependencies).infer();
  return { anomalies, notes: [], dependencies };
}

function collect(keys: Map<string, KeyHistory>, transaction: Transaction, by: number): void {
  const lastAppend = new Map<string, TransactionStep>();
  for (const step of transaction.steps) if (step.f === 'append') lastAppend.set(canonicalText(step.key), step);
  for (const step of transaction.steps) {
    const text = canonicalText(step.key);
    let history = keys.get(text);
    if (history === undefined) keys.set(text, (history = { key: step.key, appends: new Map(), reads: [] }));
    if (step.f === 'append') {
      const element = canonicalText(step.value);
      const known = history.appends.get(element);
      if (known === undefined || transaction.outcome !== 'aborted')
        history.appends.set(element, { by, isFinal: lastAppend.get(text) === step });
    } else if (transaction.outcome === 'committed' && step.value !== undefined) {
      history.reads.push({ by, elements: elementsOf(step), step });
    }
  }
}

function elementsOf({ value }: TransactionStep): readonly string[] {
  return ((value ?? []) as readonly unknown[]).map(canonicalText);
}

/** Checks that each read returns what the transaction last read, followed by its own appends since then. */
function checkInternal(transaction: Transaction, anomalies: Anomaly[]): void {
  /** The expected list for each key, or just its suffix if the transaction hasn't read the key yet. */
  const expected = new Map<string, { readonly isWholeList: boolean; readonly elements: readonly string[] }>();
  const report = (name: string, explanation: string): void => {
    anomalies.push({
      name,
      transactions: [transaction],
      explanation: `${name}: ${nameOf(transaction)} ${explanation}.`,
    });
  };
  for (const [place, step] of transaction.steps.entries()) {
    const text = canonicalText(step.key);
    const known = expected.get(text);
    if (step.f === 'append') {
      expected.set(text, {
        isWholeList: known?.isWholeList ?? false,
        elements: [...(known?.elements ?? []), canonicalText(step.value)],
      });
      continue;
    }
    if (step.value === undefined) continue;
    const seen = elementsOf(step);
    const read = `read ${describeValue(step.key)} = ${describeValue(step.value)}`;
    if (known !== undefined) {
      const { isWholeList, elements } = known;
      const compared = isWholeList ? seen : seen.slice(Math.max(0, seen.length - elements.length));
      if (compared.join() !== elements.join()) {
        const requirement = isWholeList ? 'the list must be' : 'the list must end with';
        report('internal', `${read}, but given its earlier steps, ${requirement} [${elements.join(' ')}]`);
      }
    }
    const later = transaction.steps
      .slice(place + 1)
      .find(
        (other) =>
          other.f === 'append' && canonicalText(other.key) === text && seen.includes(canonicalText(other.value)),
      );
    if (later !== undefined) report('future-read', `${read} before it appended ${describeValue(later.value)} itself`);
    expected.set(text, { isWholeList: true, elements: seen });
  }
}

/** Infers the anomalies and dependencies of one key. */
class ListKey {
  readonly #transactions: readonly Transaction[];
  readonly #history: KeyHistory;
  readonly #anomalies: Anomaly[];
  readonly #dependencies: Dependency[];
  readonly #label: string;

  constructor(
    transactions: readonly Transaction[],
    history: KeyHistory,
    anomalies: Anomaly[],
    dependencies: Dependency[],
  ) {
    this.#transactions = transactions;
    this.#history = history;
    this.#anomalies = anomalies;
    this.#dependencies = dependencies;
    this.#label = describeValue(history.key);
  }

  infer(): void {
    const { reads } = this.#history;
    for (const read of reads) this.#checkRead(read);
    const order = this.#versionOrder();
    this.#checkDirtyUpdate(order);
    this.#checkLostUpdate();
    this.#addDependencies(order);
  }

  #report(name: string, explanation: string, ...members: number[]): void {
    const transactions = [...new Set(members)].map((index) => this.#transactions[index]!);
    this.#anomalies.push({ name, transactions, explanation: `${name}: ${explanation}.` });
  }

  #nameOf(index: number): string {
    return nameOf(this.#transactions[index]!);
  }

  #describe(read: ListRead): string {
    return `${this.#nameOf(read.by)} read ${this.#label} = ${describeValue(read.step.value)}`;
  }

  #checkRead(read: ListRead): void {
    const { appends } = this.#history;
    const seen = new Set<string>();
    for (const element of read.elements) {
      if (seen.has(element))
        this.#report('duplicate-elements', `${this.#describe(read)}, which contains ${element} twice`, read.by);
      seen.add(element);
      const append = appends.get(element);
      if (append === undefined) {
        this.#report('garbage-read', `${this.#describe(read)}, but ${element} was never appended`, read.by);
      } else if (this.#transactions[append.by]!.outcome === 'aborted') {
        const writer = this.#nameOf(append.by);
        const explanation = `${this.#describe(read)}, but ${writer}, which appended ${element}, was aborted`;
        this.#report('G1a', explanation, read.by, append.by);
      }
    }
    const last = appends.get(read.elements.at(-1) ?? '');
    if (last !== undefined && !last.isFinal && last.by !== read.by) {
      const writer = this.#nameOf(last.by);
      const explanation = `${this.#describe(read)}, but ${writer} appended more after ${read.elements.at(-1)!}`;
      this.#report('G1b', explanation, read.by, last.by);
    }
  }

  /** Returns the elements of the longest read. Reports an anomaly if another read isn't a prefix of it. */
  #versionOrder(): readonly string[] {
    let longest: ListRead | undefined;
    for (const read of this.#history.reads)
      if (longest === undefined || read.elements.length > longest.elements.length) longest = read;
    if (longest === undefined) return [];
    for (const read of this.#history.reads) {
      const differs = read.elements.findIndex((element, place) => element !== longest.elements[place]);
      if (differs < 0) continue;
      const explanation = `${this.#describe(read)}, but ${this.#describe(longest)}`;
      this.#report('incompatible-order', explanation, read.by, longest.by);
      break;
    }
    return longest.elements;
  }

  /** Reports a committed append that follows an aborted one. */
  #checkDirtyUpdate(order: readonly string[]): void {
    for (let place = 0; place + 1 < order.length; place += 1) {
      const first = this.#history.appends.get(order[place]!);
      const second = this.#history.appends.get(order[place + 1]!);
      if (first === undefined || second === undefined) continue;
      if (this.#transactions[first.by]!.outcome !== 'aborted' || this.#transactions[second.by]!.outcome !== 'committed')
        continue;
      const explanation =
        `${this.#nameOf(second.by)} appended ${order[place + 1]!} to ${this.#label} ` +
        `after ${order[place]!} from ${this.#nameOf(first.by)}, which was aborted`;
      this.#report('dirty-update', explanation, second.by, first.by);
    }
  }

  /** Reports committed transactions that read the same version and then appended to it. */
  #checkLostUpdate(): void {
    const byVersion = new Map<string, number[]>();
    const counted = new Set<number>();
    for (const read of this.#history.reads) {
      if (counted.has(read.by)) continue;
      counted.add(read.by);
      const { steps } = this.#transactions[read.by]!;
      const isSame = (step: TransactionStep): boolean => canonicalText(step.key) === canonicalText(this.#history.key);
      const firstAppend = steps.findIndex((step) => step.f === 'append' && isSame(step));
      if (firstAppend < 0 || firstAppend < steps.indexOf(read.step)) continue;
      addToGroup(byVersion, read.elements.join(), read.by);
    }
    for (const [version, members] of byVersion) {
      if (members.length < 2) continue;
      const names = members.map((index) => this.#nameOf(index)).join(' and ');
      this.#report('lost-update', `${names} read ${this.#label} = [${version}] and appended to it`, ...members);
    }
  }

  #addDependencies(order: readonly string[]): void {
    const { appends, reads } = this.#history;
    const add = (from: number | undefined, to: number | undefined, kind: number, about: string): void => {
      if (from === undefined || to === undefined) return;
      this.#dependencies.push({ from, to, kind, about: `${this.#label}: ${about}` });
    };
    const writerOf = (element: string | undefined): number | undefined => appends.get(element ?? '')?.by;
    const shown = new Set(order);
    const unseen = [...appends.keys()].filter(
      (element) => !shown.has(element) && this.#transactions[writerOf(element)!]!.outcome === 'committed',
    );
    for (const [place, element] of order.entries()) {
      const previous = order[place - 1];
      if (previous !== undefined)
        add(writerOf(previous), writerOf(element), WRITE_WRITE, `${element} after ${previous}`);
    }
    const last = order.at(-1);
    for (const element of unseen) add(writerOf(last), writerOf(element), WRITE_WRITE, `${element} after ${last!}`);
    const readers = new Set<number>();
    for (const read of reads) {
      // Use only a transaction's first read, since later reads also include its own appends.
      if (readers.has(read.by)) continue;
      readers.add(read.by);
      const seen = this.#withoutOwn(read);
      add(writerOf(seen.at(-1)), read.by, WRITE_READ, seen.at(-1)!);
      if (seen.some((element, place) => element !== order[place])) continue;
      const next = seen.length < order.length ? [order[seen.length]!] : unseen;
      for (const element of next) add(read.by, writerOf(element), READ_WRITE, `${element} not seen`);
    }
  }

  /** Returns the elements read, minus any trailing ones that the reader appended itself. */
  #withoutOwn(read: ListRead): readonly string[] {
    let length = read.elements.length;
    while (length > 0 && this.#history.appends.get(read.elements[length - 1]!)?.by === read.by) length -= 1;
    return read.elements.slice(0, length);
  }
}
