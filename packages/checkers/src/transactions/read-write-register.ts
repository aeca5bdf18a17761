/**
 * Infers dependencies and anomalies from register reads and writes, like Elle's rw-register. Every value is written
 * once, so a read identifies the write it saw. Nil precedes every other version. With `writesFollowReads`, a
 * transaction's write is also assumed to come after the version it read.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { addToGroup } from '../history/group-by.ts';
import type { Anomaly, Inference } from './check-anomalies.ts';
import { READ_WRITE, WRITE_READ, WRITE_WRITE, type Dependency } from './dependency-graph.ts';
import { OrderGraph } from './order-graph.ts';
import { nameOf, validateSteps, type Transaction } from './transaction.ts';

const NIL = 'null';

/** The versions of a key. Transactions are identified by their index. */
interface Versions {
  readonly key: unknown;
  /** The transaction that wrote each version. */
  readonly anyWriter: Map<string, number>;
  /** Like `anyWriter`, but only for each transaction's last write to the key. */
  readonly finalWriter: Map<string, number>;
  /** The transactions that read each version, not counting reads after their own writes to the key. */
  readonly readers: Map<string, number[]>;
  /** The known successors of each version. */
  readonly later: Map<string, Set<string>>;
}

export function inferRegisterVersions(transactions: readonly Transaction[], writesFollowReads: boolean): Inference {
  validateSteps(transactions, 'w');
  const anomalies: Anomaly[] = [];
  const notes: string[] = [];
  const dependencies: Dependency[] = [];
  const keys = new Map<string, Versions>();
  for (const [by, transaction] of transactions.entries()) collectWrites(keys, transaction, by);
  for (const [by, transaction] of transactions.entries()) {
    if (transaction.outcome === 'committed') collectReads(keys, transactions, by, writesFollowReads, anomalies, notes);
  }
  for (const versions of keys.values()) {
    addDependencies(versions, transactions, dependencies);
    checkLostUpdate(versions, transactions, anomalies);
    const cycle = versionCycle(versions.later);
    if (cycle !== undefined) {
      const involved = cycle
        .flatMap((version) => versions.anyWriter.get(version) ?? [])
        .map((place) => transactions[place]!);
      const order = [...cycle, cycle[0]!].join(' before ');
      const explanation = `cyclic-versions: the versions of ${describeValue(versions.key)} form a cycle: ${order}.`;
      anomalies.push({ name: 'cyclic-versions', transactions: [...new Set(involved)], explanation });
    }
  }
  return { anomalies, notes, dependencies };
}

function versionsOf(keys: Map<string, Versions>, key: unknown): Versions {
  const text = canonicalText(key);
  let versions = keys.get(text);
  if (versions === undefined) {
    versions = { key, finalWriter: new Map(), anyWriter: new Map(), readers: new Map(), later: new Map() };
    keys.set(text, versions);
  }
  return versions;
}

function collectWrites(keys: Map<string, Versions>, transaction: Transaction, by: number): void {
  const last = new Map<string, string>();
  for (const { f, key, value } of transaction.steps) {
    if (f !== 'w') continue;
    const versions = versionsOf(keys, key);
    const text = canonicalText(value);
    if (!versions.anyWriter.has(text) || transaction.outcome !== 'aborted') versions.anyWriter.set(text, by);
    last.set(canonicalText(key), text);
  }
  for (const [key, value] of last) {
    const versions = keys.get(key)!;
    if (versions.anyWriter.get(value) === by) versions.finalWriter.set(value, by);
    if (transaction.outcome !== 'aborted') addLater(versions, NIL, value);
  }
}

function collectReads(
  keys: Map<string, Versions>,
  transactions: readonly Transaction[],
  by: number,
  writesFollowReads: boolean,
  anomalies: Anomaly[],
  notes: string[],
): void {
  const transaction = transactions[by]!;
  const state = new Map<string, string>();
  const seen = new Map<string, string>();
  const written = new Set<string>();
  for (const { f, key, value } of transaction.steps) {
    const keyText = canonicalText(key);
    const text = canonicalText(value);
    const known = state.get(keyText);
    state.set(keyText, text);
    if (f === 'w') {
      written.add(keyText);
      continue;
    }
    const versions = versionsOf(keys, key);
    const read = `${nameOf(transaction)} read ${describeValue(key)} = ${describeValue(value)}`;
    const report = (name: string, reason: string, ...others: number[]): void => {
      const members = [transaction, ...others.map((other) => transactions[other]!)];
      anomalies.push({ name, transactions: members, explanation: `${name}: ${read}, ${reason}.` });
    };
    if (known !== undefined && known !== text)
      report('internal', `but it had previously ${written.has(keyText) ? 'written' : 'read'} ${known}`);
    if (text !== NIL) {
      const writer = versions.anyWriter.get(text);
      if (writer === undefined)
        notes.push(`${read}, which was never written; the value is assumed to predate the history`);
      else if (transactions[writer]!.outcome === 'aborted')
        report('G1a', `but ${nameOf(transactions[writer]!)}, which wrote this value, was aborted`, writer);
      else if (writer !== by && !versions.finalWriter.has(text))
        report('G1b', `but ${nameOf(transactions[writer]!)} overwrote this value before it committed`, writer);
    }
    if (known !== undefined || written.has(keyText)) continue;
    seen.set(keyText, text);
    addToGroup(versions.readers, text, by);
    if (text !== NIL) addLater(versions, NIL, text);
  }
  if (!writesFollowReads) return;
  for (const [keyText, version] of seen) {
    if (!written.has(keyText)) continue;
    const versions = keys.get(keyText)!;
    for (const [value, writer] of versions.finalWriter) if (writer === by) addLater(versions, version, value);
  }
}

function addLater({ later }: Versions, version: string, next: string): void {
  if (version === next) return;
  const known = later.get(version);
  if (known === undefined) later.set(version, new Set([next]));
  else known.add(next);
}

function addDependencies(
  { key, finalWriter, readers, later }: Versions,
  transactions: readonly Transaction[],
  dependencies: Dependency[],
): void {
  const label = describeValue(key);
  const push = (from: number, to: number, kind: number, about: string): void => {
    if (transactions[from]!.outcome !== 'aborted' && transactions[to]!.outcome !== 'aborted')
      dependencies.push({ from, to, kind, about });
  };
  for (const [version, places] of readers) {
    const writer = finalWriter.get(version);
    if (writer !== undefined) for (const reader of places) push(writer, reader, WRITE_READ, `${label} = ${version}`);
  }
  for (const [version, nexts] of later) {
    for (const next of nexts) {
      const writer = finalWriter.get(next);
      if (writer === undefined) continue;
      const before = finalWriter.get(version);
      if (before !== undefined) push(before, writer, WRITE_WRITE, `${label}: ${next} after ${version}`);
      for (const reader of readers.get(version) ?? [])
        push(reader, writer, READ_WRITE, `${label}: saw ${version}, not ${next}`);
    }
  }
}

/** Reports committed transactions that read the same version and also wrote the key. */
function checkLostUpdate({ key, readers }: Versions, transactions: readonly Transaction[], anomalies: Anomaly[]): void {
  const keyText = canonicalText(key);
  for (const [version, places] of readers) {
    const updating = places.filter((place) =>
      transactions[place]!.steps.some((step) => step.f === 'w' && canonicalText(step.key) === keyText),
    );
    if (updating.length < 2) continue;
    const members = updating.map((place) => transactions[place]!);
    const names = members.map(nameOf).join(' and ');
    const explanation = `lost-update: ${names} read ${describeValue(key)} = ${version} and then wrote it.`;
    anomalies.push({ name: 'lost-update', transactions: members, explanation });
  }
}

function versionCycle(later: ReadonlyMap<string, ReadonlySet<string>>): string[] | undefined {
  // A version with no successors can't be in a cycle.
  const versions = [...later.keys()];
  const nodes = new Map(versions.map((version, node) => [version, node]));
  const graph = new OrderGraph(versions.length);
  for (const [version, from] of nodes)
    for (const next of later.get(version)!)
      if (nodes.has(next)) graph.add({ from, to: nodes.get(next)!, kind: 'reads' });
  return graph.findCycle()?.map(({ from }) => versions[from]!);
}
