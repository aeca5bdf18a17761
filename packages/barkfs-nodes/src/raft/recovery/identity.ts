/**
 * Detects lost disks.
 *
 * Formatting a new node's disk writes the node's id to it. A node that boots without its id has therefore lost its
 * votes and acknowledged entries. It retires, ignoring all messages as if it had crashed permanently, and the operator
 * replaces it with a node that has a new id.
 *
 * It isn't safe to remove the node and add it back under its old id, because votes cast before the loss may still be in
 * flight (Vanlightly; etcd raft #197).
 */
import type { NodeId } from '@barksim/authoring';
import type { Disk } from '@barksim/authoring/protocols';
import type { RaftCore } from '../core.ts';
import { readSealed, writeSealed } from '../sealed-cell.ts';
import type { RaftHost } from '../storage.ts';

/** The disk key under which the node's id is stored. */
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
