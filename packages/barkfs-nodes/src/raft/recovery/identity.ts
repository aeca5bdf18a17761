/**
 * Detects lost disks.
 *
 * An operator formats the disk of a new node with the node's id. A node that boots without its id has lost its votes
 * and its acknowledged entries. It retires: it ignores all messages, as if it had crashed permanently. The operator
 * replaces it by a node with a new name.
 *
 * Removing the node and adding it again under its old name is not safe: votes from before the loss may still be in
 * flight (Vanlightly; etcd raft #197).
 */
import type { NodeId } from '@barksim/authoring';
import type { Disk } from '@barksim/authoring/protocols';
import type { RaftCore } from '../core.ts';
import { readSealed, writeSealed } from '../sealed-cell.ts';
import type { RaftHost } from '../storage.ts';

/** Cell with the node's id. */
export const IDENTITY_CELL = 'raft/identity';

export interface Identity {
  readonly node: NodeId;
}

export function formatRaftDisk(disk: Disk, id: NodeId): void {
  writeSealed(disk, IDENTITY_CELL, { node: id });
}

export function readIdentity(core: RaftCore, host: RaftHost): NodeId | undefined {
  return readSealed<Identity>(host.disk, IDENTITY_CELL, core.rules.isSealIntact)?.node;
}
