/**
 * Prepares a register history for the weaker consistency models. Lists each client's reads and writes in order, along
 * with the write that each read saw. All values written to a key must be unique.
 *
 * A successful compare-and-set counts as a read and a write, and a failed one is left out. A pending write is left out
 * unless a read saw it. In that case it is treated as a separate client, since it could have taken effect at any time
 * after its call.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { addToGroup } from '../history/add-to-group.ts';
import { byInvocation, isPending, type Operation } from '../history/operation.ts';
import { isRead, isWrite } from '../models/registers.ts';
import { versionText } from '../transactions/transaction.ts';

/** Node 0 stands for the write of all initial values. */
export const INITIAL = 0;

/** A read or a write. */
export interface AccessNode {
  /** The operation that this node represents. Undefined for node 0 (`INITIAL`). */
  readonly operation: Operation | undefined;
  readonly key: string;
  readonly isWrite: boolean;
  /** For a read, the index in `nodes` of the write that it saw. */
  from: number;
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
  const seen = new Set(operations.map(versionReadBy));
  const nodes: AccessNode[] = [{ operation: undefined, key: '', isWrite: true, from: INITIAL }];
  const clients = new Map<unknown, number[]>();
  const add = (operation: Operation, isWriting: boolean): number => {
    addToGroup(clients, isPending(operation) ? operation : operation.client, nodes.length);
    return nodes.push({ operation, key: canonicalText(operation.key), isWrite: isWriting, from: INITIAL }) - 1;
  };
  /** The node that wrote each version. Undefined if the write is left out. */
  const writers = new Map<string, number | undefined>(
    operations.map(({ key }) => [versionText(key, initial), INITIAL]),
  );
  for (const operation of operations.toSorted(byInvocation)) {
    if (versionReadBy(operation) !== undefined) add(operation, false);
    if (!mayWrite(operation)) continue;
    const version = versionText(operation.key, operation.value);
    if (writers.has(version))
      return `this model requires each value to be written only once, but operation ${operation.id} repeats a value`;
    const tookEffect = !isPending(operation) || seen.has(version);
    writers.set(version, tookEffect ? add(operation, true) : undefined);
  }
  let unexplainedRead: Operation | undefined;
  for (const read of nodes.filter((node) => !node.isWrite)) {
    const writer = writers.get(versionReadBy(read.operation!)!);
    if (writer === undefined) unexplainedRead ??= read.operation;
    else read.from = writer;
  }
  return { nodes, clients: [...clients.values()], unexplainedRead };
}

function versionReadBy(operation: Operation): string | undefined {
  const { f, key, expected, result } = operation;
  if (isPending(operation)) return undefined;
  if (isRead(operation)) return versionText(key, result);
  return f === 'cas' && result === true ? versionText(key, expected) : undefined;
}

function mayWrite(operation: Operation): boolean {
  return isWrite(operation) || (operation.f === 'cas' && (isPending(operation) || operation.result === true));
}
