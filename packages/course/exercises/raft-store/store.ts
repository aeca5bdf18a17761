/** A key-value store on top of Raft. `raft.ts` calls these functions. */
import type { NodeId, StoreRequest } from 'barksim';
import { termAt, type Log } from './log.ts';

/** The result of all commands so far. Every node executes the same commands in order, so their stores match. */
export interface Store {
  values: Record<string, string>;
  /** The id of each client's last `put`. */
  lastPut: Record<NodeId, number>;
}

/** Executes a committed command and returns the answer. */
export function execute({ values, lastPut }: Store, client: NodeId, request: StoreRequest): string | null {
  const { type, id, key } = request;
  if (type === 'get') return values[key] ?? null;
  // HOLE 1: a client that gets no answer retries with the same `id`, so this `put` may be in the log twice.
  //| values[key] = request.value;
  if (id > (lastPut[client] ?? 0)) {
    values[key] = request.value;
    lastPut[client] = id;
  }
  // END 1
  return null;
}

/** Whether a request goes through the log. If not, the leader answers it immediately from its own store. */
export function goesThroughLog({ type }: StoreRequest): boolean {
  // HOLE 2: a `get` changes nothing, so why should it wait for the other servers?
  //| return type === 'put';
  return type === 'put' || type === 'get';
  // END 2
}

/** Runs after a node has applied the first `executed` log entries to `store`. */
export function compact(log: Log, store: Store, executed: number): void {
  // HOLE 3: the log can't grow forever. Replace old entries with a snapshot that is enough to restart from.
  if (log.entries.length < 15) return;
  const lastTerm = termAt(log, executed);
  log.entries.splice(0, executed - log.snapshot.length);
  log.snapshot = { length: executed, lastTerm, store: structuredClone(store) };
  // END 3
}
