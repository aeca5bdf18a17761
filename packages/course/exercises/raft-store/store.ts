/** A key-value store on top of Raft. `raft.ts` calls these functions. */
import type { NodeId, StoreRequest } from 'barksim';
import { termAt, type Log } from './log.ts';

/** The result of all commands so far. Each node executes the same commands in the same order, and has the same store. */
export interface Store {
  values: Record<string, string>;
  /** The last `put` of each client. */
  lastPut: Record<NodeId, number>;
}

/** Executes a command when it is committed, and returns the answer. */
export function execute({ values, lastPut }: Store, client: NodeId, request: StoreRequest): string | null {
  const { type, id, key } = request;
  if (type === 'get') return values[key] ?? null;
  // HOLE 1: the client asks again if no answer comes, with the same `id`. So the log can have this `put` twice.
  //| values[key] = request.value;
  if (id > (lastPut[client] ?? 0)) {
    values[key] = request.value;
    lastPut[client] = id;
  }
  // END 1
  return null;
}

/** Which requests go through the log? The leader answers all others at once, from its own store. */
export function goesThroughLog({ type }: StoreRequest): boolean {
  // HOLE 2: a `get` changes nothing, so why should it wait for the other servers?
  //| return type === 'put';
  return type === 'put' || type === 'get';
  // END 2
}

/** Runs when a node has executed the first `executed` entries of its log. `store` is their result. */
export function compact(log: Log, store: Store, executed: number): void {
  // HOLE 3: the log must not grow forever. Replace entries by a snapshot. After a restart, the node has nothing else.
  if (log.entries.length < 15) return;
  const lastTerm = termAt(log, executed);
  log.entries.splice(0, executed - log.snapshot.length);
  log.snapshot = { length: executed, lastTerm, store: structuredClone(store) };
  // END 3
}
