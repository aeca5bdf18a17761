/** Disk faults that make reads, writes and syncs slow, fail, or reach the wrong location. */
import type { DelayShape } from '../../random/delay.ts';
import { NODES_FIELD, type FaultField } from '../../values/fault-data.ts';
import { MILLISECOND, SECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawServerId, drawServers, endBeforeRestarts, hasFeature } from '../fault-drawing.ts';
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
  frequency: 'often',
  draw(drawing) {
    const { random, at, until } = drawing;
    const nodes = drawServers(drawing);
    return [{ kind: 'slow-disk', nodes, extraMicros: random.int(5 * MILLISECOND, 300 * MILLISECOND), at, until }];
  },
  applyToDisk(fault, disk) {
    disk.extraSyncMicros += fault.extraMicros;
  },
};

export interface DiskLatencyFault extends NodesFault {
  readonly kind: 'disk-latency';
  readonly syncDelay?: DelayShape;
  readonly writeDelay?: DelayShape;
}

const DRAWN_DELAYS: readonly DelayShape[] = [
  { kind: 'exponential', minMicros: MILLISECOND, meanMicros: 10 * MILLISECOND, maxMicros: 200 * MILLISECOND },
  { kind: 'heavy-tailed', minMicros: MILLISECOND, maxMicros: SECOND },
];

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
  draw(drawing) {
    const syncDelay = drawing.random.pick(DRAWN_DELAYS);
    const { at, until } = drawing;
    return [{ kind: 'disk-latency', nodes: drawServers(drawing), syncDelay, at, until }];
  },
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
  draw: (drawing) => [{ kind: 'stalled-disk', nodes: drawServers(drawing), at: drawing.at, until: drawing.until }],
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
  draw: (drawing) => [{ kind: 'sync-hangs', nodes: drawServers(drawing), at: drawing.at, until: drawing.until }],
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
  draw(drawing) {
    const { random } = drawing;
    const cache = random.pick(['kept', 'reverted'] as const);
    const nodes = [drawServerId(drawing)];
    const ppm = random.pick([20_000, 300_000, 1_000_000]);
    return [{ kind: 'sync-fails', nodes, ppm, cache, ...endBeforeRestarts(drawing) }];
  },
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

const BLOCK_BYTES = 4096;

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
  draw(drawing) {
    const { cluster, random } = drawing;
    const fault: DiskFullFault = { kind: 'disk-full', nodes: drawServers(drawing), ...endBeforeRestarts(drawing) };
    if (!hasFeature(cluster, 'partial-writes') || random.chance(500_000)) return [fault];
    // If a little space is left, a write stores only a part of its bytes.
    return [{ ...fault, capacityBytes: BLOCK_BYTES * random.int(1, random.pick([8, 64])) }];
  },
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
  draw(drawing) {
    const nodes = drawServers(drawing);
    const ppm = drawing.random.pick([5_000, 100_000]);
    return [{ kind: 'read-errors', nodes, ppm, ...endBeforeRestarts(drawing) }];
  },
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
  draw(drawing) {
    const nodes = drawServers(drawing);
    const ppm = drawing.random.pick([5_000, 100_000, 1_000_000]);
    return [{ kind: 'write-errors', nodes, ppm, ...endBeforeRestarts(drawing) }];
  },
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
  draw(drawing) {
    const { random, at, until } = drawing;
    return [{ kind: 'misdirected-read', nodes: [drawServerId(drawing)], ppm: random.pick([5_000, 50_000]), at, until }];
  },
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
  draw(drawing) {
    const { random, at, until } = drawing;
    return [
      { kind: 'misdirected-write', nodes: [drawServerId(drawing)], ppm: random.pick([5_000, 50_000]), at, until },
    ];
  },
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
