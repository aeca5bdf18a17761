/** Gives new masters the metadata of a backup (docs/internals/barkfs.md, Backups). */
import type { NodeId } from '@barksim/authoring';
import type { Disk } from '@barksim/authoring/protocols';
import { formatRestoredDisk } from '../../raft/recovery/restored-disk.ts';
import type { MetadataCheckpoint } from '../metadata/checkpoint.ts';
import type { MetadataBackup } from './reports.ts';

/** No group of masters uses up this many terms, sessions, file ids, handles or versions of a chunk. */
const NUMBERS_PER_NODE_ID = 0x1_0000_0000;

/**
 * Formats the empty disk of one of `masters`. Their ids must be higher than those of all earlier masters.
 *
 * @example
 * import { formatRestoredMaster, type MetadataBackup } from 'barkfs/nodes';
 * import type { Disk } from 'barksim/protocols';
 *
 * function format(disk: Disk, id: number, backup: MetadataBackup) {
 *   formatRestoredMaster(disk, id, [8, 9, 10], backup);
 * }
 */
export function formatRestoredMaster(disk: Disk, id: NodeId, masters: readonly NodeId[], backup: MetadataBackup): void {
  // The old masters have continued to count after the backup, and chunk servers remember their numbers.
  const first = Math.min(...masters) * NUMBERS_PER_NODE_ID;
  const machine: MetadataCheckpoint = {
    ...backup,
    // The old masters may have granted leases since, so the first use of a chunk fences it.
    chunks: backup.chunks.map((chunk) => ({
      ...chunk,
      proposedVersion: first,
      isLeased: chunk.version > 0 && !chunk.isShared,
    })),
    replies: { nextSession: first, sessions: [] },
    nextFileId: first,
    nextHandle: first,
    // A server that was draining may have orphans too.
    draining: [],
    keepsOrphans: true,
  };
  formatRestoredDisk(disk, id, { voters: masters, term: first, machine });
}
