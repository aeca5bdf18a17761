/** Initializes new masters from a metadata backup (docs/internals/barkfs.md, Backups). */
import type { NodeId } from '@barksim/authoring';
import type { Disk } from '@barksim/authoring/protocols';
import { formatRestoredDisk } from '../../raft/recovery/restored-disk.ts';
import type { MetadataCheckpoint } from '../metadata/checkpoint.ts';
import type { MetadataBackup } from './reports.ts';

/** An upper bound on how many terms, sessions, file ids, handles or chunk versions one group of masters uses. */
const NUMBERS_PER_NODE_ID = 0x1_0000_0000;

/**
 * Writes a backup to the empty disk of one of the new `masters`. Their ids must be higher than any earlier master's.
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
  // Skip any numbers that the old masters allocated after the backup, because chunk servers remember them.
  const first = Math.min(...masters) * NUMBERS_PER_NODE_ID;
  const machine: MetadataCheckpoint = {
    ...backup,
    // The old masters may have granted leases after the backup, so each chunk is fenced on first use.
    chunks: backup.chunks.map((chunk) => ({
      ...chunk,
      proposedVersion: first,
      isLeased: chunk.version > 0 && !chunk.isShared,
    })),
    replies: { nextSession: first, sessions: [] },
    nextFileId: first,
    nextHandle: first,
    // Don't resume drains, because a draining server may hold orphans, which aren't copied.
    draining: [],
    keepsOrphans: true,
  };
  formatRestoredDisk(disk, id, { voters: masters, term: first, machine });
}
