/** Runs the strict-mode checks after each event and hashes message and state contents into the fingerprint. */
import { digest } from '../../fingerprint/digest.ts';
import type { NodeId } from '../../values/ids.ts';
import { ContractError } from '../../validation/contract-error.ts';
import type { World } from '../world.ts';
import { refusePromises } from './moment.ts';
import type { SimNode } from '../node/sim-node.ts';

/**
 * Throws ContractError if the handler created a promise or the state is not plain data. `nodeId` is -1 for events that
 * don't belong to a node.
 */
export function checkStrictly(nodeId: NodeId, world: World): void {
  refusePromises(world);
  const { fingerprint } = world;
  fingerprint.mixDigest(digest(world.handled));
  const node = world.nodes[nodeId];
  if (node !== undefined) fingerprint.mixDigest(digestState(node));
  fingerprint.mixDigest(world.history.endedCount);
  if (node !== undefined) world.aliasDetector?.afterEvent(node);
}

function digestState(node: SimNode): number {
  try {
    return digest(node.state, 'state');
  } catch (error) {
    if (error instanceof ContractError) error.message = `in ${node.name} (${node.program.kind}), ${error.message}`;
    throw error;
  }
}
