/** Settings for a BarkFS scenario. They are saved in failure files, along with the faults. */
import { MICROSECOND, MILLISECOND, type Micros } from '@barksim/authoring';
import { QUIET_LINK, type DiskOptions, type NetworkOptions, type NodeClockOptions } from '@barksim/authoring/protocols';
import { makeBarkfsOptions, type BarkfsOptions, type MasterOptions } from '@barksim/barkfs-nodes/barkfs';
import { DEFAULT_RAFT_OPTIONS, type RaftOptions } from '@barksim/barkfs-nodes/raft';
import { checkCounts } from '../count-limit.ts';
import type { RandomWorkload, Workload } from './workload/workload.ts';

export interface BarkfsSettings {
  /** The number of masters in the Raft group. */
  readonly masterCount: number;
  readonly chunkServerCount: number;
  /** One workload per client. */
  readonly workloads: readonly Workload[];
  /** Overrides for the default options. */
  readonly options: Partial<BarkfsOptions>;
  readonly raft?: Partial<RaftOptions>;
  readonly network: NetworkOptions;
  /** If set, the delay from masters to chunk servers. A long one lets a client get there before a command does. */
  readonly commandDelayMicros?: Micros;
  readonly disk: DiskOptions;
  /** Clock options by node id. Nodes without an entry have perfect clocks. */
  readonly clocks: readonly NodeClockOptions[];
  /** When the last fault ends, not counting permanently lost servers. Null turns off the recovery checks. */
  readonly quietFromMicros: Micros | null;
  /** Whether faults may damage the last good replica of a chunk. Default: false. */
  readonly mayDamageAllReplicas?: boolean;
  /** How long chunk servers have after the last fault to register with the leader (`barkfs/servers-registered`). */
  readonly registrationBoundMicros: Micros;
  /** How long the cluster has after the last fault to fully replicate its chunks (`barkfs/replication-restored`). */
  readonly replicationBoundMicros: Micros;
  /** If set, clients must be able to write and read a file this soon after the last fault (`barkfs/usable-again`). */
  readonly lastOperationsBoundMicros?: Micros;
  /** If set, every operation must be served within this time, even during a fault (`barkfs/prompt`). */
  readonly operationBoundMicros?: Micros;
}

export const QUIET_NETWORK: NetworkOptions = { defaults: QUIET_LINK };
export const QUICK_DISK: DiskOptions = { syncMinMicros: 200 * MICROSECOND, syncMaxMicros: 2 * MILLISECOND };

export function clusterOptions(settings: BarkfsSettings): BarkfsOptions {
  const { masterCount, chunkServerCount } = settings;
  checkCounts({ masterCount, chunkServerCount });
  const masters = Array.from({ length: masterCount }, (_, position) => position);
  const chunkServers = Array.from({ length: chunkServerCount }, (_, position) => masterCount + position);
  return makeBarkfsOptions({ masters, chunkServers }, settings.options);
}

export function networkOptions(settings: BarkfsSettings): NetworkOptions {
  const { network, commandDelayMicros } = settings;
  if (commandDelayMicros === undefined) return network;
  const { masters, chunkServers } = clusterOptions(settings);
  const options = { delay: { kind: 'constant', micros: commandDelayMicros } } as const;
  const links = masters.flatMap((from) => chunkServers.map((to) => ({ from, to, options })));
  return { ...network, links: [...links, ...(network.links ?? [])] };
}

/** Returns the settings with a fast, reliable network on every link. */
export function withQuietNetwork(settings: BarkfsSettings): BarkfsSettings {
  const { commandDelayMicros: _, ...rest } = settings;
  return { ...rest, network: QUIET_NETWORK };
}

/** Returns the settings with `changes` applied to every random workload. */
export function changeWorkloads(settings: BarkfsSettings, changes: Partial<RandomWorkload>): BarkfsSettings {
  const change = (workload: Workload): Workload =>
    workload.kind === 'random' ? { ...workload, ...changes } : workload;
  return { ...settings, workloads: settings.workloads.map(change) };
}

export function masterOptions(settings: BarkfsSettings, barkfs: BarkfsOptions): MasterOptions {
  return {
    ...DEFAULT_RAFT_OPTIONS,
    clusterSize: settings.masterCount,
    preVote: true,
    checkQuorum: true,
    // Disks may reorder writes.
    awaitsDurableSnapshots: true,
    ...settings.raft,
    barkfs,
  };
}
