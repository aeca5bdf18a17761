/** Disk faults that decide what survives a power loss, or that damage data which is already durable. */
import { flipBit, loseSector, type Places } from '../../disk/damage-at-rest.ts';
import type { SimDisk } from '../../disk/sim-disk.ts';
import type { RandomStream } from '../../random/stream.ts';
import { NODES_FIELD, type AnyFault, type FaultField, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { flag, optional, type NodesFault } from '../fault-fields.ts';

/** The fields of `Places`. */
const PLACE_FIELDS: readonly FaultField[] = ['cell', 'log', 'file'].map((type) =>
  optional(
    `${type}Prefix`,
    'text',
    `${type}s whose name starts with this`,
    'none, unless all three prefixes are absent',
  ),
);

/** Returns the effect of a fault that damages one piece of data on each disk, until its end. */
function damageAtRest<F extends AnyFault>(
  kind: string,
  damage: (disk: SimDisk, fault: F, label: string, stream: RandomStream) => boolean,
): Pick<FaultDefinition<F>, 'begin' | 'end'> {
  return {
    begin(fault, nodes, world) {
      for (const { disk, name } of nodes) {
        const stream = world.streams.stream(`fault/${kind}/${name}/${fault.at}`);
        const isHit = damage(disk, fault, world.faults.labelOf(fault), stream);
        world.sometimes(isHit ? `effect/${kind}` : `fault/${kind}-found-nothing`);
      }
    },
    end(fault, nodes, world) {
      for (const { disk } of nodes) disk.repair(world.faults.labelOf(fault));
    },
  };
}

/** The surviving writes are a prefix: they keep their order. */
export interface PartialSyncFault extends NodesFault {
  readonly kind: 'partial-sync';
}

const partialSync: FaultDefinition<PartialSyncFault> = {
  kind: 'partial-sync',
  family: 'disks',
  summary: 'a random number of the oldest unsynced writes survive a power loss',
  source: 'what writing back in the background leaves; TigerBeetle VOPR crash faults',
  fields: [NODES_FIELD],
  applyToDisk(_fault, disk) {
    disk.addConditions().keepsPrefix = true;
  },
};

/**
 * Reads of a torn log record fail with ETORN. Each sector of a torn file write is written, missing or garbled. A cell
 * write is atomic unless `tearsCells` is set.
 */
export interface TornWriteFault extends NodesFault {
  readonly kind: 'torn-write';
  readonly tearsCells?: boolean;
}

const tornWrite: FaultDefinition<TornWriteFault> = {
  kind: 'torn-write',
  family: 'disks',
  summary: 'a random number of the oldest unsynced writes survive a power loss, and the next one is torn',
  source: "FoundationDB's non-durable files (AsyncFileNonDurable.actor.h); Pillai et al., OSDI 2014",
  fields: [NODES_FIELD, flag('tearsCells', 'cells are torn too, although programs assume that they are atomic')],
  // A torn append or file write loses only unsynced data. A torn cell also loses its old value.
  damagesDurable: ({ tearsCells }) => tearsCells === true,
  applyToDisk({ tearsCells = false }, disk) {
    const conditions = disk.addConditions();
    conditions.tears = true;
    conditions.tearsCells ||= tearsCells;
  },
};

/** Newer writes may survive without older ones. */
export interface ReorderedWritesFault extends NodesFault {
  readonly kind: 'reordered-writes';
  /** Default: 500,000. */
  readonly ppm?: number;
  /** Default: any. */
  readonly survivors?: 'any' | 'metadata';
}

const reorderedWrites: FaultDefinition<ReorderedWritesFault> = {
  kind: 'reordered-writes',
  family: 'disks',
  summary: 'a random subset of the unsynced writes survives a power loss',
  source: 'Pillai et al., All File Systems Are Not Created Equal, OSDI 2014',
  fields: [
    NODES_FIELD,
    { name: 'ppm', type: 'ppm', default: 500_000, description: 'probability that an unsynced write survives' },
    {
      name: 'survivors',
      type: 'choice',
      choices: ['any', 'metadata'],
      default: 'any',
      description: 'which writes are reordered',
      details: 'metadata: only cells, truncations and removals, as in the journal of a file system',
    },
  ],
  applyToDisk({ ppm = 500_000, survivors = 'any' }, disk) {
    const conditions = disk.addConditions();
    if (survivors === 'metadata') conditions.scattersData = false;
    conditions.scatterPpm = Math.max(conditions.scatterPpm, ppm);
  },
};

/** After the fault, the next sync makes all writes durable that are still in the cache. */
export interface SyncLiesFault extends NodesFault {
  readonly kind: 'sync-lies';
  /** Default: 1,000,000. */
  readonly ppm?: number;
}

const syncLies: FaultDefinition<SyncLiesFault> = {
  kind: 'sync-lies',
  family: 'disks',
  summary: 'syncs report success, but a power loss discards the writes that they cover',
  source: 'drives that ignore cache flushes; LazyFS (Jepsen); lost fsyncs in Jepsen: NATS 2.12.1',
  fields: [NODES_FIELD, { name: 'ppm', type: 'ppm', default: 1_000_000, description: 'probability for each sync' }],
  damagesDurable: () => true,
  applyToDisk({ ppm = 1_000_000 }, disk) {
    disk.addConditions().syncLies.push(ppm);
  },
};

/**
 * Flips a bit of a file, whose reads then return wrong data. Logs and cells have checksums, as on the real host: reads of
 * a corrupt record or cell fail. The damage lasts until the data is rewritten or the fault ends.
 */
export interface BitRotFault extends FaultWindow, Places {
  readonly kind: 'bit-rot';
  readonly node: Target;
  /** Corrupts the last record of a log, which programs may mistake for a torn write. Default: false. */
  readonly hitsEnd?: boolean;
}

const bitRot: FaultDefinition<BitRotFault> = {
  kind: 'bit-rot',
  family: 'disks',
  summary: 'a bit flips in a cell, a file or a log record, until the data is rewritten',
  source: 'Bairavasundaram et al., An Analysis of Data Corruption in the Storage Stack, FAST 2008',
  fields: [
    { name: 'node', type: 'target', description: 'affected node' },
    ...PLACE_FIELDS,
    flag('hitsEnd', 'the last record of a log is corrupted instead of a random one'),
  ],
  damagesDurable: () => true,
  impairs: ({ node }) => [node],
  ...damageAtRest<BitRotFault>('bit-rot', flipBit),
};

/** The data can be read again after the fault. */
export interface LatentSectorFault extends NodesFault, Places {
  readonly kind: 'latent-sector';
}

const latentSector: FaultDefinition<LatentSectorFault> = {
  kind: 'latent-sector',
  family: 'disks',
  summary: 'reads of one log record, cell or file sector fail with EIO, until the data is rewritten',
  source: 'Bairavasundaram et al., An Analysis of Latent Sector Errors in Disk Drives, SIGMETRICS 2007',
  fields: [NODES_FIELD, ...PLACE_FIELDS],
  damagesDurable: () => true,
  impairs: ({ nodes }) => nodes,
  ...damageAtRest<LatentSectorFault>('latent-sector', loseSector),
};

/**
 * Models a virtual machine that is restored from a snapshot. Without `until`, the fault has no effect. The nodes should
 * be down at `until`, because a running program keeps its memory.
 */
export interface RollbackDiskFault extends NodesFault {
  readonly kind: 'rollback-disk';
}

const rollbackDisk: FaultDefinition<RollbackDiskFault> = {
  kind: 'rollback-disk',
  family: 'disks',
  summary: 'at the end, the disk returns to its durable state from the start',
  source: 'restored snapshots of virtual machines; MooseFS #151 (months-old metadata promoted)',
  fields: [NODES_FIELD],
  damagesDurable: () => true,
  begin(fault, nodes, world) {
    for (const { disk } of nodes) disk.takeImage(world.faults.labelOf(fault));
  },
  end(fault, nodes, world) {
    const label = world.faults.labelOf(fault);
    for (const { disk } of nodes) if (disk.rollBack(label)) world.sometimes('effect/rollback-disk');
  },
  heal() {
    // The disk is intact until the rollback, which is skipped.
  },
};

/** The nodes should be down at `at`, because a running program keeps its memory. */
export interface WipeDiskFault {
  readonly kind: 'wipe-disk';
  readonly at: Micros;
  readonly nodes: readonly Target[];
}

const wipeDisk: FaultDefinition<WipeDiskFault> = {
  kind: 'wipe-disk',
  family: 'disks',
  summary: 'the disks are erased, but the nodes keep their names',
  source: 'a replaced disk under an old name (TigerBeetle VOPR: reformat)',
  fields: [NODES_FIELD],
  damagesDurable: () => true,
  isMomentary: true,
  begin(_fault, nodes, world) {
    for (const { disk } of nodes) {
      if (disk.usedBytes > 0) world.sometimes('effect/wipe-disk');
      disk.wipe();
    }
  },
};

export const DISK_CONTENT_KINDS = [
  partialSync,
  tornWrite,
  reorderedWrites,
  syncLies,
  bitRot,
  latentSector,
  rollbackDisk,
  wipeDisk,
];
