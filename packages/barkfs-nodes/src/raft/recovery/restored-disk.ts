/** Starts a new Raft group from the image of a state machine, after the old group has lost its majority. */
import type { NodeId } from '@barksim/authoring';
import type { Disk } from '@barksim/authoring/protocols';
import { formatRaftDisk } from './identity.ts';
import { votersOnly } from '../membership/configuration.ts';
import { NOBODY, type Snapshot } from '../messages.ts';
import { writeSealed } from '../sealed-cell.ts';
import { ENTRIES_LOG, HARD_STATE_CELL, SNAPSHOT_CELL, type HardState } from '../storage.ts';

/** All voters must get the same values. None of them may have been a member of the old group. */
export interface RestoredGroup {
  readonly voters: readonly NodeId[];
  readonly term: number;
  /** Image of the state machine. */
  readonly machine: unknown;
}

/** Formats an empty disk with a snapshot in place of the first log entry. */
export function formatRestoredDisk(disk: Disk, id: NodeId, { voters, term, machine }: RestoredGroup): void {
  const configuration = { index: 1, configuration: votersOnly(voters) };
  const snapshot: Snapshot = { lastIndex: 1, lastTerm: term, configuration, sessions: [], machine };
  writeSealed(disk, SNAPSHOT_CELL, snapshot);
  writeSealed(disk, HARD_STATE_CELL, { currentTerm: term, votedFor: NOBODY } satisfies HardState);
  disk.log(ENTRIES_LOG).compactTo(2);
  // Without its identity, a node does not use a disk that is formatted in part.
  disk.barrier();
  formatRaftDisk(disk, id);
}
