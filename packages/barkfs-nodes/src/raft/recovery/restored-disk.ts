/** Starts a new Raft group from a state machine snapshot, after the old group has lost its majority. */
import type { NodeId } from '@barksim/authoring';
import type { Disk } from '@barksim/authoring/protocols';
import { formatRaftDisk } from './identity.ts';
import { votersOnly } from '../membership/configuration.ts';
import { NOBODY, type Snapshot } from '../messages.ts';
import { writeSealed } from '../sealed-cell.ts';
import { ENTRIES_LOG, HARD_STATE_CELL, SNAPSHOT_CELL, type HardState } from '../storage.ts';

/** Describes the new group. All voters must use the same values, and none may have belonged to the old group. */
export interface RestoredGroup {
  readonly voters: readonly NodeId[];
  readonly term: number;
  /** A snapshot of the state machine. */
  readonly machine: unknown;
}

/** Formats an empty disk with a snapshot in place of the first log entry. */
export function formatRestoredDisk(disk: Disk, id: NodeId, { voters, term, machine }: RestoredGroup): void {
  const configuration = { index: 1, configuration: votersOnly(voters) };
  const snapshot: Snapshot = { lastIndex: 1, lastTerm: term, configuration, sessions: [], machine };
  writeSealed(disk, SNAPSHOT_CELL, snapshot);
  writeSealed(disk, HARD_STATE_CELL, { currentTerm: term, votedFor: NOBODY } satisfies HardState);
  disk.log(ENTRIES_LOG).compactTo(2);
  // Write the identity last, so that a node never uses a partially formatted disk.
  disk.barrier();
  formatRaftDisk(disk, id);
}
