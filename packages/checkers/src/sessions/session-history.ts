/**
 * Prepares a register history for the weaker consistency models. Lists each client's reads and writes in order, along
 * with the write that each read saw. All values written to a key must be unique.
 *
 * A successful compare-and-set counts as a read and a write, and a failed one is left out. A pending write is left out
 * unless a read saw it. In that case it is treated as a separate client, since it could have taken effect at any time
 * after its call.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { byInvocation, isPending, type Operation } from '../history/operation.ts';
import { isRead, isWrite } from '../models/registers.ts';

/** Node 0 stands for the write of all initial values. */
export const INITIAL = 0;

/** A read or a write. */
export interface AccessNode {
  /** The operation that this node represents. Undefined for node 0 (`INITIAL`). */
  readonly operation: Operation | undefined;
  /** Index of the client, or -1 for `INITIAL`, which has no client. */
  readonly client: number;
  readonly key: string;
  readonly isWrite: boolean;
  /** For a read, the index in `nodes` of the write that it saw. */
  readonly from: number;
}

export interface SessionHistory {
  readonly nodes: readonly AccessNode[];
  /** Each client's reads and writes in program order, as indexes into `nodes`. */
  readonly clients: readonly (readonly number[])[];
  /** A read of a value that was never written. */
  readonly unexplainedRead: Operation | undefined;
}

/** Builds the history, or returns a string that explains why the operations aren't supported. */
export function sessionHistory(operations: readonly Operation[], initial: unknown): SessionHistory | string {
  const other = operations.find((operation) => !isRead(operation) && !isWrite(operation) && operation.f !== 'cas');
  if (other !== undefined)
    return `this model supports only reads, writes and compare-and-sets, but operation ${other.id} is ${other.f}`;
  const sorted = operations.toSorted(byInvocation);
  const writers = new Map<string, Operation>();
  const seen = new Set<string>();
  const initialText = canonicalText(initial);
  for (const operation of sorted) {
    const read = readOf(operation);
    if (read !== undefined && !isPending(operation)) seen.add(versionOf(operation, read.value));
    if (!mayWrite(operation)) continue;
    const version = versionOf(operation, operation.value);
    if (writers.has(version) || canonicalText(operation.value) === initialText)
      return `this model requires each value to be written only once, but operation ${operation.id} repeats a value`;
    writers.set(version, operation);
  }
  return buildHistory(sorted, writers, seen, initialText);
}

function readOf(operation: Operation): { readonly value: unknown } | undefined {
  if (isRead(operation)) return { value: operation.result };
  return operation.f === 'cas' && operation.result === true ? { value: operation.expected } : undefined;
}

function mayWrite(operation: Operation): boolean {
  return isWrite(operation) || (operation.f === 'cas' && (isPending(operation) || operation.result === true));
}

function versionOf({ key }: Operation, value: unknown): string {
  return `${canonicalText(key)} ${canonicalText(value)}`;
}

function buildHistory(
  sorted: readonly Operation[],
  writers: ReadonlyMap<string, Operation>,
  seen: ReadonlySet<string>,
  initialText: string,
): SessionHistory {
  const nodes: AccessNode[] = [{ operation: undefined, client: -1, key: '', isWrite: true, from: INITIAL }];
  const clients: number[][] = [];
  const clientNumbers = new Map<number | string, number>();
  const writeNode = new Map<Operation, number>();
  const reads: { readonly node: number; readonly version: string; readonly value: string }[] = [];
  for (const operation of sorted) {
    const isOpen = isPending(operation);
    let client = isOpen ? undefined : clientNumbers.get(operation.client);
    if (client === undefined) {
      client = clients.length;
      if (!isOpen) clientNumbers.set(operation.client, client);
      clients.push([]);
    }
    const key = canonicalText(operation.key);
    const read = isOpen ? undefined : readOf(operation);
    if (read !== undefined) {
      clients[client]!.push(nodes.length);
      reads.push({ node: nodes.length, version: versionOf(operation, read.value), value: canonicalText(read.value) });
      nodes.push({ operation, client, key, isWrite: false, from: INITIAL });
    }
    if (mayWrite(operation) && (!isOpen || seen.has(versionOf(operation, operation.value)))) {
      clients[client]!.push(nodes.length);
      writeNode.set(operation, nodes.length);
      nodes.push({ operation, client, key, isWrite: true, from: INITIAL });
    }
  }
  let unexplainedRead: Operation | undefined;
  for (const { node, version, value } of reads) {
    const writer = writers.get(version);
    if (writer !== undefined) nodes[node] = { ...nodes[node]!, from: writeNode.get(writer)! };
    else if (value !== initialText) unexplainedRead ??= nodes[node]!.operation;
  }
  return { nodes, clients, unexplainedRead };
}
