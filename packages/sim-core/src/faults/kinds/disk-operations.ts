/** Disk faults that make reads, writes and syncs slow, fail, or reach the wrong location. */
import type { DelayShape } from '../../random/delay.ts';
import { NODES_FIELD, type FaultField } from '../../values/fault-data.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { choice, optional, type NodesFault } from '../fault-fields.ts';

/** Limits faults of single reads and writes. */
export interface OperationFilter {
  readonly ppm: number;
  readonly prefix?: string;
}

/** The fields of `OperationFilter`. */
function operationFields(operation: 'read' | 'write'): readonly FaultField[] {
  return [
    { name: 'ppm', type: 'ppm', description: `probability for each ${operation}` },
    {
      name: 'prefix',
      type: 'text',
      default: '',
      description: 'only logs, cells and files whose name starts with this',
    },
  ];
}

export interface SlowDiskFault extends NodesFault {
  readonly kind: 'slow-disk';
  readonly extraMicros: Micros;
}

const slowDisk: FaultDefinition<SlowDiskFault> = {
  kind: 'slow-disk',
  family: 'disks',
  summary: 'syncs and reads of the disk take longer by a fixed time',
  source: 'fail-slow hardware (Gunawi et al., Fail-Slow at Scale, FAST 2018)',
  fields: [NODES_FIELD, { name: 'extraMicros', type: 'micros', description: 'extra time of each sync or read' }],
  applyToDisk(fault, disk) {
    disk.extraSyncMicros += fault.extraMicros;
  },
};

export interface DiskLatencyFault extends NodesFault {
  readonly kind: 'disk-latency';
  readonly syncDelay?: DelayShape;
  readonly writeDelay?: DelayShape;
}

const diskLatency: FaultDefinition<DiskLatencyFault> = {
  kind: 'disk-latency',
  family: 'disks',
  summary: 'syncs take longer by random delays',
  source: 'Hao et al., The Tail at Store, FAST 2016; io_latency of turmoil',
  fields: [
    NODES_FIELD,
    optional('syncDelay', 'delay', 'extra delay of each sync', 'none'),
    optional('writeDelay', 'delay', 'extra delay of a sync for each write that it covers', 'none'),
  ],
  applyToDisk({ syncDelay, writeDelay }, disk) {
    if (syncDelay !== undefined) disk.addConditions().syncDelays.push(syncDelay);
    if (writeDelay !== undefined) disk.addConditions().writeDelays.push(writeDelay);
  },
};

/** A sync in progress stops, and continues after the fault with its remaining time. New reads of the disk wait. */
export interface StalledDiskFault extends NodesFault {
  readonly kind: 'stalled-disk';
}

const stalledDisk: FaultDefinition<StalledDiskFault> = {
  kind: 'stalled-disk',
  family: 'disks',
  summary: 'syncs and reads of the disk wait, but the page cache still works',
  source: 'FoundationDB disk stalls; Gunawi et al., Fail-Slow at Scale, FAST 2018',
  fields: [NODES_FIELD],
  impairs: ({ nodes }) => nodes,
  applyToDisk(_fault, disk) {
    disk.addConditions().stalls += 1;
  },
  begin(_fault, nodes, world) {
    for (const { disk } of nodes) disk.syncTimer.stall(world.nowMicros);
  },
  end(_fault, nodes, world) {
    for (const { disk } of nodes) disk.resume(world.nowMicros);
  },
};

/** Unlike `stalled-disk`, a sync that is already in progress completes. */
export interface SyncHangsFault extends NodesFault {
  readonly kind: 'sync-hangs';
}

const syncHangs: FaultDefinition<SyncHangsFault> = {
  kind: 'sync-hangs',
  family: 'disks',
  summary: 'new syncs hang until the fault ends',
  source: 'hung network block devices and firmware; Huang et al., Gray Failure, HotOS 2017',
  fields: [NODES_FIELD],
  impairs: ({ nodes }) => nodes,
  applyToDisk(_fault, disk) {
    disk.addConditions().hangs += 1;
  },
  end(_fault, nodes, world) {
    for (const { disk } of nodes) disk.resume(world.nowMicros);
  },
};

/** A later sync does not write the lost data again. */
export interface SyncFailsFault extends NodesFault {
  readonly kind: 'sync-fails';
  /** Default: 1,000,000. */
  readonly ppm?: number;
  /** Default: kept. */
  readonly cache?: 'kept' | 'reverted';
}

const syncFails: FaultDefinition<SyncFailsFault> = {
  kind: 'sync-fails',
  family: 'disks',
  summary: 'syncs fail, and the writes that they cover are lost',
  source: 'fsyncgate (PostgreSQL, 2018); Rebello et al., Can Applications Recover from fsync Failures?, ATC 2020',
  fields: [
    NODES_FIELD,
    { name: 'ppm', type: 'ppm', default: 1_000_000, description: 'probability for each sync' },
    choice(
      'cache',
      ['kept', 'reverted'],
      'kept',
      'whether later reads return the lost writes (ext4, XFS) or the durable data (btrfs)',
    ),
  ],
  damagesDurable: () => true,
  impairs: ({ nodes }) => nodes,
  applyToDisk({ ppm = 1_000_000, cache }, disk) {
    disk.addConditions().syncFailures.push({ ppm, revertsCache: cache === 'reverted' });
  },
};

/** Truncating, removing and writing smaller values still work. Sizes are those of `estimateBytes`. */
export interface DiskFullFault extends NodesFault {
  readonly kind: 'disk-full';
  readonly capacityBytes?: number;
}

const diskFull: FaultDefinition<DiskFullFault> = {
  kind: 'disk-full',
  family: 'disks',
  summary: 'writes that need more space fail with ENOSPC',
  source:
    'SeaweedFS #3924 (disk full during compaction); Ganesan et al., Redundancy Does Not Imply Fault Tolerance, FAST 2017',
  fields: [
    NODES_FIELD,
    {
      name: 'capacityBytes',
      type: 'count',
      default: 0,
      description: 'capacity of the disk',
      details: '0: no free space',
    },
  ],
  impairs: ({ nodes }) => nodes,
  applyToDisk({ capacityBytes = 0 }, disk) {
    const conditions = disk.addConditions();
    conditions.capacityBytes = Math.min(conditions.capacityBytes, capacityBytes);
  },
};

/** A retry of the same read may succeed. */
export interface ReadErrorsFault extends NodesFault, OperationFilter {
  readonly kind: 'read-errors';
}

const readErrors: FaultDefinition<ReadErrorsFault> = {
  kind: 'read-errors',
  family: 'disks',
  summary: 'some reads fail with EIO',
  source: 'Bairavasundaram et al., An Analysis of Latent Sector Errors in Disk Drives, SIGMETRICS 2007',
  fields: [NODES_FIELD, ...operationFields('read')],
  impairs: ({ nodes }) => nodes,
  applyToDisk({ ppm, prefix = '' }, disk) {
    disk.addConditions().readErrors.push({ ppm, prefix });
  },
};

/** Affects all changes: writes, truncations and removals. */
export interface WriteErrorsFault extends NodesFault, OperationFilter {
  readonly kind: 'write-errors';
}

const writeErrors: FaultDefinition<WriteErrorsFault> = {
  kind: 'write-errors',
  family: 'disks',
  summary: 'some writes fail with EIO and change nothing',
  source: 'Prabhakaran et al., IRON File Systems, SOSP 2005',
  fields: [NODES_FIELD, ...operationFields('write')],
  impairs: ({ nodes }) => nodes,
  applyToDisk({ ppm, prefix = '' }, disk) {
    disk.addConditions().writeErrors.push({ ppm, prefix });
  },
};

/**
 * A read of a cell returns the value of another cell. A read of a file returns bytes of another sector. Logs detect the
 * misdirection, and the read fails with ECORRUPT.
 */
export interface MisdirectedReadFault extends NodesFault, OperationFilter {
  readonly kind: 'misdirected-read';
}

const misdirectedRead: FaultDefinition<MisdirectedReadFault> = {
  kind: 'misdirected-read',
  family: 'disks',
  summary: 'reads return data from another location on the disk',
  source: 'TigerBeetle VOPR (misdirected reads); Bairavasundaram et al., FAST 2008',
  fields: [NODES_FIELD, ...operationFields('read')],
  impairs: ({ nodes }) => nodes,
  applyToDisk({ ppm, prefix = '' }, disk) {
    disk.addConditions().misdirectedReads.push({ ppm, prefix });
  },
};

/**
 * A synced write overwrites another cell, sector or record, and the old data remains at its own location. Logs detect
 * both: reads of the two records fail with ECORRUPT. The end of the fault repairs what has not been rewritten.
 */
export interface MisdirectedWriteFault extends NodesFault, OperationFilter {
  readonly kind: 'misdirected-write';
}

const misdirectedWrite: FaultDefinition<MisdirectedWriteFault> = {
  kind: 'misdirected-write',
  family: 'disks',
  summary: 'synced writes overwrite data at another location on the disk',
  source: 'TigerBeetle VOPR (misdirected writes); Bairavasundaram et al., FAST 2008',
  fields: [NODES_FIELD, ...operationFields('write')],
  damagesDurable: () => true,
  impairs: ({ nodes }) => nodes,
  applyToDisk(fault, disk, _node, world) {
    const { ppm, prefix = '' } = fault;
    disk.addConditions().misdirectedWrites.push({ ppm, prefix, label: world.faults.labelOf(fault) });
  },
  end(fault, nodes, world) {
    for (const { disk } of nodes) disk.repair(world.faults.labelOf(fault));
  },
};

export const DISK_OPERATION_KINDS = [
  slowDisk,
  diskLatency,
  stalledDisk,
  syncHangs,
  syncFails,
  diskFull,
  readErrors,
  writeErrors,
  misdirectedRead,
  misdirectedWrite,
];
