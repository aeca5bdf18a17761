/** Runs a client program on a real node and exposes its operations through a promise-based API. */
import type { HistoryWriter, Typed } from '@barksim/sim-core';
import type { NodeOptions } from './node-options.ts';
import { startNode, type RealNode } from './real-node.ts';

export interface RealClient<State = unknown> {
  readonly node: RealNode<State>;
  /**
   * Runs an operation and resolves with its result. Calls run one at a time. Rejects if the operation fails, its
   * outcome is unknown, or the node stops.
   */
  call<Operation extends Typed>(operation: Operation): Promise<unknown>;
}

/**
 * Starts a client program. Each call is delivered to the program as a `{ type: 'call', operation }` timer. The program
 * must record the operation in its history, and later its outcome. Throws SetupError if the node can't start.
 *
 * @example
 * import { readClusterFile, startClient } from 'barksim/host';
 * import { raftServers } from 'barksim/raft';
 *
 * const counter = raftServers({ initial: { count: 0 }, apply: { add: (state) => (state.count += 1) } });
 * const cluster = readClusterFile('cluster.json');
 * const client = await startClient({ ...counter.realClient(3), cluster, name: 'client', directory: 'data/client' });
 * console.log(await client.call({ type: 'add' }));
 */
export async function startClient<State, Options>(
  options: Omit<NodeOptions<State, Options>, 'history'>,
): Promise<RealClient<State>> {
  let waiting: { resolve(result: unknown): void; reject(error: unknown): void } | undefined;
  let endError: unknown;
  let count = 0;
  const history: HistoryWriter = {
    invoke: () => (count += 1),
    ok: (_id, result) => waiting?.resolve(result),
    fail: (_id, reason) => waiting?.reject(new Error(`${reason}: the operation did not take effect`)),
    unknown: (_id, reason) => waiting?.reject(new Error(`${reason}: the operation may still take effect`)),
  };
  const node = await startNode({ ...options, history });
  void node.ended.then(({ error }) => {
    endError = error ?? new Error(`${options.name} has stopped: an operation in progress may still take effect`);
    waiting?.reject(endError);
  });
  const send = (operation: Typed): Promise<unknown> =>
    new Promise((resolve, reject) => {
      if (endError !== undefined) return reject(endError);
      waiting = { resolve, reject };
      node.input({ type: 'call', operation });
    });
  let queue: Promise<unknown> = Promise.resolve();
  return {
    node,
    call(operation) {
      const result = queue.then(() => send(operation));
      queue = result.catch(() => undefined);
      return result;
    },
  };
}
