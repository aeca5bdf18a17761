/** Disk faults that lose or damage data that the program believes is durable. */
import { flipBit, loseSector, type Places } from '../../disk/damage-at-rest.ts';
import { describeDamage } from '../../trace/file-calls.ts';
import { losePower } from '../../engine/node/node-life.ts';
import { NODES_FIELD, type FaultField, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { flag, optional, type NodesFault } from '../fault-fields.ts';
import { endOutages } from './crashes.ts';

/** The fault fields that select which data to damage, by name prefix. */
const PLACE_FIELDS: readonly FaultField[] = ['cell', 'log', 'file'].map((type) =>
  optional(
    `${type}Prefix`,
    'text',
    `${type}s whose names start with this prefix`,
    'all of them, but none if you set a different one of `cellPrefix`, `logPrefix` and `filePrefix`',
  ),
);

/**
 * Makes syncs report success without persisting anything. The first sync after the fault persists all cached writes.
 */
export interface SyncLiesFault extends NodesFault {
  readonly kind: 'sync-lies';
  /** Probability that a sync falsely reports success, in parts per million. Default: 1,000,000. */
  readonly ppm?: number;
}

const syncLies: FaultDefinition<SyncLiesFault> = {
  kind: 'sync-lies',
  family: 'disks',
  summary: 'syncs report success, but a power loss still discards the writes',
  source: 'drives that ignore cache flushes; LazyFS (Jepsen); lost fsyncs in Jepsen: NATS 2.12.1',
  fields: [NODES_FIELD, { name: 'ppm', type: 'ppm', default: 1_000_000, description: 'probability per sync' }],
  damagesDurable: true,
  applyToDisk({ ppm = 1_000_000 }, disk) {
    disk.addConditions().syncLies.push(ppm);
  },
};

/**
 * Flips a bit on disk. A damaged file returns wrong data. Log records and `disk.cell()` values are checksummed, so
 * reading them fails instead. The damage lasts until the data is rewritten or the fault ends.
 */
export interface BitRotFault extends FaultWindow, Places {
  readonly kind: 'bit-rot';
  readonly node: Target;
  /** Makes the sector unreadable instead of flipping a bit, so that reads fail with EIO. Default: false. */
  readonly failsReads?: boolean;
}

const bitRot: FaultDefinition<BitRotFault> = {
  kind: 'bit-rot',
  family: 'disks',
  summary: 'a file, log record or `disk.cell()` value is damaged, and stays damaged until the data is rewritten',
  source: 'Bairavasundaram et al., An Analysis of Data Corruption in the Storage Stack, FAST 2008',
  fields: [
    { name: 'node', type: 'target', description: 'affected node' },
    ...PLACE_FIELDS,
    flag('hitsEnd', 'the last record of a log is corrupted instead of a random one'),
    flag('failsReads', 'instead of a bit flipping, a sector becomes unreadable (EIO)'),
  ],
  damagesDurable: true,
  impairs: ({ node }) => [node],
  problem({ node: target, failsReads }, { nodes }) {
    const named = nodes.filter(({ id, name }) => id === target || name === target);
    // A role could resolve to any node.
    const node = (named.length > 0 ? named : nodes).find(({ nodeKind }) => nodeKind.isBlackBox === true);
    if (failsReads !== true || node === undefined) return undefined;
    return `failsReads is set, but ${node.name} is a Linux program: use a 'disk-errors' fault to fail its reads`;
  },
  begin(fault, nodes, world) {
    const damage = fault.failsReads === true ? loseSector : flipBit;
    for (const { disk, name } of nodes) {
      const stream = world.streams.stream(`fault/bit-rot/${name}/${fault.at}`);
      const damaged = damage(disk, fault, world.faults.labelOf(fault), stream);
      world.results.tally.sometimes(damaged ? 'effect/bit-rot' : 'fault/bit-rot-found-nothing');
      if (damaged === undefined) continue;
      const fact = { type: 'damage', ...damaged } as const;
      world.tracer?.within('note', { node: name, type: 'detail', data: describeDamage(damaged), fact });
    }
  },
  end(fault, nodes, world) {
    for (const { disk } of nodes) disk.repair(world.faults.labelOf(fault));
  },
};

/**
 * Snapshots the disk at `at` and restores it at `until`, as when a virtual machine is rolled back. The nodes should be
 * down at `until`, because a running program keeps its memory.
 */
export interface RollbackDiskFault extends NodesFault {
  readonly kind: 'rollback-disk';
}

const rollbackDisk: FaultDefinition<RollbackDiskFault> = {
  kind: 'rollback-disk',
  family: 'disks',
  summary: 'when the fault ends, the disk reverts to the data that was durable when the fault started',
  source: 'restored VM snapshots; MooseFS #151 (months-old metadata promoted)',
  fields: [NODES_FIELD],
  damagesDurable: true,
  begin(fault, nodes, world) {
    for (const { disk } of nodes) disk.takeImage(world.faults.labelOf(fault));
  },
  end(fault, nodes, world) {
    const label = world.faults.labelOf(fault);
    for (const { disk } of nodes) if (disk.rollBack(label)) world.results.tally.sometimes('effect/rollback-disk');
  },
  heal() {
    // Skip the rollback. The disk is still intact, so there is nothing to repair.
  },
};

export interface WipeDiskFault extends NodesFault {
  readonly kind: 'wipe-disk';
}

const wipeDisk: FaultDefinition<WipeDiskFault> = {
  kind: 'wipe-disk',
  family: 'disks',
  summary: 'the nodes lose power, and come back with the same names but empty disks when the fault ends',
  source: 'replaced machines (TigerBeetle VOPR: reformat); Jepsen: MongoDB and Elasticsearch on lost volumes',
  fields: [NODES_FIELD],
  takesEffectImmediately: true,
  damagesDurable: true,
  impairs: ({ nodes }) => nodes,
  begin(_fault, nodes, world) {
    for (const node of nodes) {
      losePower(node, {}, world);
      node.disk.wipe();
    }
  },
  end: endOutages,
};

export const DISK_CONTENT_KINDS = [syncLies, bitRot, rollbackDisk, wipeDisk];
