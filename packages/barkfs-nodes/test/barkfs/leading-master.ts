/** A master that acts as the leader without running Raft, for unit tests. */
import { correctMasterRules } from '../../src/barkfs/master/master-rules.ts';
import { newLeadingState, type Master, type MasterHost } from '../../src/barkfs/master/master-state.ts';
import { emptyMetadata, type ChunkMetadata } from '../../src/barkfs/metadata/master-metadata.ts';
import type { BarkfsOptions } from '../../src/barkfs/options.ts';
import { OutboxHost } from './outbox-host.ts';

/** Returns a fenced chunk whose file id equals its handle. */
export function chunkAt(handle: number, version: number): ChunkMetadata {
  return {
    handle,
    fileId: handle,
    replicationGoal: 3,
    version,
    proposedVersion: version,
    settledVersion: version,
    isLeased: false,
    references: 1,
    isShared: false,
    origin: null,
  };
}

export function makeMaster(barkfs: BarkfsOptions, handles: readonly number[], host = new OutboxHost(0)): Master {
  const machine = emptyMetadata();
  for (const handle of handles) machine.chunks.set(handle, chunkAt(handle, 1));
  return {
    options: { barkfs } as Master['options'],
    currentTerm: 1,
    machine,
    leading: newLeadingState(machine, barkfs, 0),
    rules: correctMasterRules,
    host: host as unknown as MasterHost,
  };
}

export function addServer({ leading }: Master, id: number): void {
  leading.servers.set(id, {
    rack: 0,
    recentCreations: 0,
    session: 0,
    acceptedAt: 0,
    heardAt: 0,
    newestSentAt: 0,
    freeBytes: Number.MAX_SAFE_INTEGER,
    diskIsFull: false,
    chunks: new Set(),
  });
}
