/** Configures the BarkFS programs with sizes and timeouts suitable for real machines. */
import path from 'node:path';
import {
  gatewayProgram,
  makeBarkfsOptions,
  makeChunkServerProgram,
  makeMasterProgram,
  type BarkfsOptions,
  type MasterOptions,
} from 'barkfs/nodes';
import { nodeIdOf, SetupError, MILLISECOND, SECOND, type NodeOptions } from 'barksim/host';
import { checkOverrides, type AnyProgram } from 'barksim/protocols';
import { DEFAULT_RAFT_OPTIONS } from 'barksim/raft';
import { readCredentials, revisionOf, type BarkfsCluster, type Role } from './cluster-folder.ts';
import { messageFilterOf } from './message-filter.ts';
import { NOTICES, statusOfNode, WARNINGS } from './status.ts';

const MIB = 2 ** 20;
/** Maximum number of nodes over a cluster's lifetime, including removed ones. Raft allocates arrays of this length. */
export const MAX_NODES = 1_000;

const REAL_OPTIONS: Partial<BarkfsOptions> = {
  consistency: 'strict',
  chunkBytes: 16 * MIB,
  appendMaxBytes: 4 * MIB,
  checksumBlockBytes: MIB / 16,
  scrubMicros: SECOND,
  scrubBytes: MIB,
  copyBytes: MIB,
  pushBytes: MIB,
  rebalanceDifference: 32,
  checkpointRecords: 64,
  leaseMicros: 5 * SECOND,
  heartbeatMicros: 250 * MILLISECOND,
  serverTimeoutMicros: 4 * SECOND,
  masterTimeoutMicros: 1_500 * MILLISECOND,
  mutationTimeoutMicros: 3 * SECOND,
  roundTimeoutMicros: 2 * SECOND,
  cloneTimeoutMicros: 15 * SECOND,
  maxClones: 16,
  maxClonesPerServer: 8,
  deletedFileRetentionMicros: 600 * SECOND,
  requestTimeoutMicros: 2 * SECOND,
  operationTimeoutMicros: 60 * SECOND,
};

export interface ServerPrograms {
  readonly master: AnyProgram;
  readonly chunkServer: AnyProgram;
  /** The name of the bug deliberately planted in these programs, if any. It is recorded in capture files. */
  readonly bug?: string;
}

export const CORRECT_PROGRAMS: ServerPrograms = { master: makeMasterProgram(), chunkServer: makeChunkServerProgram() };

export function nodeOptionsOf(
  folder: string,
  cluster: BarkfsCluster,
  name: string,
  programs = CORRECT_PROGRAMS,
): NodeOptions {
  const { role } = cluster.nodes[nodeIdOf(cluster, name)]!;
  const options = masterOptionsOf(cluster);
  const { chunkBytes, checksumBlockBytes } = options.barkfs;
  const directory = path.join(folder, name, 'disk');
  const capture = {
    directory: path.join(folder, 'capture'),
    scenario: 'barkfs/captured',
    settings: { names: cluster.nodes.map((node) => node.name), options },
    bug: programs.bug,
  };
  return {
    cluster,
    name,
    program: { master: programs.master, chunkserver: programs.chunkServer, gateway: gatewayProgram }[role],
    options: role === 'master' ? options : options.barkfs,
    directory,
    layout: { chunkBytes, checksumBlockBytes },
    refusalOf: messageFilterOf(cluster, role, chunkBytes),
    warnings: WARNINGS,
    notices: NOTICES,
    credentials: cluster.tls === false ? undefined : readCredentials(folder, name),
    status: statusOfNode(role, directory, revisionOf(cluster)),
    capture: cluster.capture === true ? capture : undefined,
  };
}

export function masterOptionsOf({ nodes, capture, options = {} }: BarkfsCluster): MasterOptions {
  const idsOf = (role: Role): number[] => nodes.flatMap((node, id) => (node.role === role ? [id] : []));
  const masters = idsOf('master').filter((id) => nodes[id]!.isRemoved !== true);
  // Include removed chunk servers, so that the others keep their indexes in `racks`.
  const defaults = makeBarkfsOptions({ masters, chunkServers: idsOf('chunkserver') }, REAL_OPTIONS);
  try {
    checkOverrides(options, defaults, 'cluster.json');
  } catch (error) {
    throw new SetupError((error as Error).message);
  }
  const firstMasterCount = nodes.findIndex(({ role }) => role !== 'master');
  // Reserve room for masters that are added later. Nodes can't be added while capturing, so no room is needed then.
  const clusterSize = capture === true ? firstMasterCount : MAX_NODES;
  return {
    ...DEFAULT_RAFT_OPTIONS,
    clusterSize,
    spareCount: clusterSize - firstMasterCount,
    electionTimeoutMinMicros: 750 * MILLISECOND,
    electionTimeoutMaxMicros: 1_500 * MILLISECOND,
    heartbeatMicros: 150 * MILLISECOND,
    readMode: 'lease',
    // With one message in flight, entries that accumulate while a follower is syncing are sent as one batch.
    maxInflightMessages: 1,
    maxEntriesPerMessage: 256,
    maxInflightEntries: 2_048,
    snapshotAfterEntries: 10_000,
    trailingEntries: 2_000,
    snapshotChunkBytes: MIB,
    snapshotPieceItems: 2_000,
    maxEntriesHeldForTransfer: 20_000,
    preVote: true,
    checkQuorum: true,
    awaitsDurableSnapshots: true,
    barkfs: { ...defaults, ...options },
  };
}
