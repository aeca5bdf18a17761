/** Runs the gateway program, and turns its operations into promises. */
import type { OperationId } from 'barksim';
import type { ClientOperation, GatewayInput } from 'barkfs/nodes';
import { startNode, type NodeOptions, type RealNode } from 'barksim/host';
import { HttpError } from '../http-error.ts';

/** Runs a BarkFS operation. Rejects with an HttpError if it fails. */
export type RunOperation = <Result = unknown>(operation: ClientOperation) => Promise<Result>;

const ERRORS: Readonly<Record<string, readonly [status: number, text: string]>> = {
  ECANCELED: [412, 'precondition failed'],
  ENOENT: [404, 'no such file or directory'],
  EEXIST: [405, 'already exists'],
  EISDIR: [405, 'it is a directory'],
  ENOTDIR: [409, 'not a directory'],
  ENOTEMPTY: [409, 'the directory is not empty'],
  EINVAL: [403, 'the operation is not allowed on this path'],
  E2BIG: [507, 'its properties exceed the size limit'],
  EBUSY: [
    409,
    'draining could lose chunks that the restored backup does not list, but that a newer backup may need. ' +
      'Restore the newer backup if you have one, or run `barkfs purge --orphans` first',
  ],
  ENOSPC: [507, 'the chunk servers are out of disk space'],
  EIO: [500, 'part of the file is corrupt or missing on all reachable replicas. `barkfs fsck` lists the lost files'],
};

interface Waiting {
  readonly operation: ClientOperation;
  readonly resolve: (result: any) => void;
  readonly reject: (error: HttpError) => void;
}

export async function startClientNode(options: NodeOptions): Promise<{ node: RealNode; run: RunOperation }> {
  const waiting = new Map<OperationId, Waiting>();
  let lastId = 0;
  const take = (id: OperationId): Waiting => {
    const found = waiting.get(id)!;
    waiting.delete(id);
    return found;
  };
  const fail = (id: OperationId, errno: string, doubt = ''): void => {
    const { operation, reject } = take(id);
    const [status, text] = ERRORS[errno] ?? [503, 'the cluster is not responding'];
    reject(new HttpError(status, `${'path' in operation ? operation.path : operation.f}: ${text}${doubt}`));
  };
  const node = await startNode({
    ...options,
    history: {
      // The program calls `invoke` synchronously inside `input`, so `lastId` is the right ID.
      invoke: () => lastId,
      ok: (id, result) => take(id).resolve(result),
      fail,
      unknown: (id, errno) => fail(id, errno, '. The change may still take effect'),
    },
  });
  const run: RunOperation = (operation) =>
    new Promise((resolve, reject) => {
      lastId += 1;
      waiting.set(lastId, { operation, resolve, reject });
      node.input<GatewayInput>({ type: 'start-operation', operation });
    });
  return { node, run };
}
