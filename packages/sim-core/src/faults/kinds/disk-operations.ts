/** Disk faults that cause reads, writes and syncs to slow down, fail or hit the wrong location. */
import { restartAfterError } from '../../engine/node/node-life.ts';
import { NODES_FIELD, type FaultField } from '../../values/fault-data.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { choice, flag, optional, type NodesFault } from '../fault-fields.ts';

/** Selects which reads or writes a fault affects. */
export interface OperationFilter {
  readonly ppm: number;
  readonly prefix?: string;
}

/** Returns the fault fields that select which reads or writes are affected. */
function operationFields(operation: string): readonly FaultField[] {
  return [
    { name: 'ppm', type: 'ppm', description: `probability per ${operation}` },
    {
      name: 'prefix',
      type: 'text',
      default: '',
      description: 'affect only the logs, files and `disk.cell()` values whose names start with this prefix',
    },
  ];
}

export interface RestartingFault extends NodesFault {
  /** Restarts the affected programs at the end, because many storage engines refuse all requests after a disk error. */
  readonly restarts?: boolean;
}

const RESTARTS_FIELD = flag('restarts', 'programs that got a disk error are restarted when the fault ends');

const RESTARTING: Pick<FaultDefinition<DiskFullFault | DiskErrorsFault>, 'problem' | 'end'> = {
  problem({ restarts, until }) {
    if (restarts !== true || until !== undefined) return undefined;
    return 'restarts applies when the fault ends, but it never does: add `until`';
  },
  end({ restarts = false }, nodes, world) {
    if (restarts) for (const node of nodes) restartAfterError(node, node.diskErrorBoot, world);
  },
};

export interface SlowDiskFault extends NodesFault {
  readonly kind: 'slow-disk';
  readonly extraMicros: Micros;
}

const slowDisk: FaultDefinition<SlowDiskFault> = {
  kind: 'slow-disk',
  family: 'disks',
  summary: 'every disk sync and read takes a fixed amount of extra time',
  source: 'fail-slow hardware (Gunawi et al., Fail-Slow at Scale, FAST 2018)',
  fields: [NODES_FIELD, { name: 'extraMicros', type: 'micros', description: 'extra time per sync or read' }],
  applyToDisk(fault, disk) {
    disk.extraSyncMicros += fault.extraMicros;
  },
};

/** Suspends any sync in progress until the fault ends, when it picks up where it left off. New disk reads wait too. */
export interface StalledDiskFault extends NodesFault {
  readonly kind: 'stalled-disk';
}

const stalledDisk: FaultDefinition<StalledDiskFault> = {
  kind: 'stalled-disk',
  family: 'disks',
  summary: 'disk syncs and reads stall, but the page cache still works',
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

/** Makes syncs fail and lose their writes. A later sync does not retry those writes. */
export interface SyncFailsFault extends NodesFault {
  readonly kind: 'sync-fails';
  /** Probability that a sync fails, in parts per million. Default: 1,000,000. */
  readonly ppm?: number;
  /** Whether the page cache keeps the lost writes or reverts to the durable data. Default: kept. */
  readonly cache?: 'kept' | 'reverted';
}

const syncFails: FaultDefinition<SyncFailsFault> = {
  kind: 'sync-fails',
  family: 'disks',
  summary: 'syncs fail, and the writes being synced are lost',
  source: 'fsyncgate (PostgreSQL, 2018); Rebello et al., Can Applications Recover from fsync Failures?, ATC 2020',
  fields: [
    NODES_FIELD,
    { name: 'ppm', type: 'ppm', default: 1_000_000, description: 'probability per sync' },
    choice(
      'cache',
      ['kept', 'reverted'],
      'kept',
      'whether later reads still see the lost writes in the page cache (ext4, XFS) or see what is on disk (btrfs)',
    ),
  ],
  damagesDurable: true,
  impairs: ({ nodes }) => nodes,
  applyToDisk({ ppm = 1_000_000, cache }, disk) {
    disk.addConditions().syncFailures.push({ ppm, revertsCache: cache === 'reverted' });
  },
};

/** Limits disk space, as measured by `estimateBytes`. Truncating, deleting and writing smaller values still work. */
export interface DiskFullFault extends RestartingFault {
  readonly kind: 'disk-full';
  readonly capacityBytes?: number;
  /** Gives the disk its space back after this time, so that a program keeps running for a while before `restarts`. */
  readonly fullMicros?: Micros;
}

const diskFull: FaultDefinition<DiskFullFault> = {
  kind: 'disk-full',
  family: 'disks',
  summary: 'writes that need more space fail with ENOSPC',
  source:
    'SeaweedFS #3924 (disk full during compaction); ' +
    'Ganesan et al., Redundancy Does Not Imply Fault Tolerance, FAST 2017',
  fields: [
    NODES_FIELD,
    {
      name: 'capacityBytes',
      type: 'count',
      default: 0,
      description: 'disk capacity',
      details: '0: no free space',
    },
    optional('fullMicros', 'micros', 'time until there is space again', 'until the fault ends'),
    RESTARTS_FIELD,
  ],
  ...RESTARTING,
  impairs: ({ nodes }) => nodes,
  applyToDisk({ at, capacityBytes = 0, fullMicros = Infinity }, disk, _node, world) {
    disk.addConditions().capacities.push(() => (world.nowMicros < at + fullMicros ? capacityBytes : Infinity));
  },
};

/** Makes reads or writes fail at random, so a retry may succeed. Truncations and removals count as writes. */
export interface DiskErrorsFault extends RestartingFault, OperationFilter {
  readonly kind: 'disk-errors';
  readonly operation: 'read' | 'write';
}

const diskErrors: FaultDefinition<DiskErrorsFault> = {
  kind: 'disk-errors',
  family: 'disks',
  summary: 'some reads or writes fail with EIO and change nothing',
  source: 'Prabhakaran et al., IRON File Systems, SOSP 2005',
  fields: [
    NODES_FIELD,
    { name: 'operation', type: 'choice', choices: ['read', 'write'], description: 'failing operation' },
    ...operationFields('operation'),
    RESTARTS_FIELD,
  ],
  ...RESTARTING,
  impairs: ({ nodes }) => nodes,
  applyToDisk({ operation, ppm, prefix = '' }, disk) {
    disk.addConditions().errors[operation].push({ ppm, prefix });
  },
};

/**
 * Makes reads return data from the wrong place: another sector of the file, or another `disk.cell()` value. Log
 * checksums detect this, so log reads fail with ECORRUPT.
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
 * Makes a synced write overwrite the wrong cell, sector or record, leaving the old data at the intended location. Logs
 * detect this, so reading either record fails with ECORRUPT. Any remaining damage is repaired when the fault ends.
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
  damagesDurable: true,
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
  stalledDisk,
  syncFails,
  diskFull,
  diskErrors,
  misdirectedRead,
  misdirectedWrite,
];
