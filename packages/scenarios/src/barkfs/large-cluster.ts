/**
 * A large cluster that loses a rack, for benchmarks. It starts with its files, because writing them would take longer
 * than the rest of the run. The only property is that no replica is missing at the end.
 */
import {
  at,
  defineScenario,
  MILLISECOND,
  SECOND,
  type Check,
  type Micros,
  type NodeId,
  type Scenario,
} from '@barksim/authoring';
import {
  applyMasterOperation,
  type BarkfsOptions,
  type ChunkServerState,
  type ChunkHandle,
  type MasterMetadata,
  type MasterOperation,
} from '@barksim/barkfs-nodes/barkfs';
import { barkfsCluster, barkfsNodes, masterKit } from './cluster.ts';
import { newestMetadata } from './masters.ts';
import { makeBarkfsPrograms } from './programs.ts';
import { REPLICATION_RESTORED } from './properties/property-names.ts';
import { clusterOptions, QUICK_DISK, QUIET_NETWORK, type BarkfsSettings } from './settings.ts';
import { DEFAULT_WEIGHTS, type RandomWorkload } from './workload/workload.ts';

export interface LargeClusterSize {
  readonly chunkServerCount: number;
  readonly chunkCount: number;
  /** Number of chunk servers that are lost permanently. */
  readonly lostServerCount: number;
  readonly lengthMicros: Micros;
}

const CHUNKS_PER_FILE = 100;
const CLIENT_COUNT = 10;
const LOSS_AT_MICROS = 60 * SECOND;
const CONTENTS = 'bark '.repeat(12);
/** The client that has created the files. */
const FORMATTER: NodeId = -1;

export function makeLargeCluster(size: LargeClusterSize): Scenario {
  const { chunkServerCount, chunkCount, lostServerCount, lengthMicros } = size;
  const settings: BarkfsSettings = {
    masterCount: 5,
    chunkServerCount,
    workloads: Array.from({ length: CLIENT_COUNT }, (_, client) => workloadOf(client, lengthMicros)),
    options: {
      heartbeatMicros: SECOND,
      serverTimeoutMicros: 10 * SECOND,
      masterTimeoutMicros: 3 * SECOND,
      leaseMicros: 10 * SECOND,
      scrubMicros: 10 * SECOND,
      maxClones: 100,
      racks: Array.from({ length: chunkServerCount }, (_, position) => Math.floor(position / lostServerCount)),
    },
    raft: { readMode: 'lease', checkQuorum: true, snapshotAfterEntries: 10_000, snapshotPieceItems: 2_000 },
    network: QUIET_NETWORK,
    disk: QUICK_DISK,
    clocks: [],
    quietFromMicros: null,
    registrationBoundMicros: 0,
    replicationBoundMicros: 0,
  };
  const options = clusterOptions(settings);
  const programs = makeFilledPrograms(options, chunkCount);
  const rack = options.chunkServers.slice(0, lostServerCount);
  return defineScenario({
    ...barkfsCluster,
    name: 'barkfs/large-cluster',
    description:
      'a large cluster loses a rack\n' + 'A benchmark. The masters copy the lost replicas to other chunk servers.',
    duration: lengthMicros,
    rules: { expectedCoverage: ['barkfs/re-replicated'] },
    faults: {
      ...barkfsCluster.faults,
      draw: () => ({ settings, faults: [{ kind: 'crash', at: LOSS_AT_MICROS, nodes: rack }] }),
    },
    nodes: (drawn) => barkfsNodes(drawn, programs),
    checks: [masterKit, allReplicated(options, lengthMicros)],
  });
}

function allReplicated(options: BarkfsOptions, atMicros: Micros): Check {
  return at(
    atMicros,
    { name: REPLICATION_RESTORED, expected: `every chunk has ${options.replicationGoal} replicas` },
    (_nodes, { view }) => {
      const counts = new Map<ChunkHandle, number>();
      for (const server of options.chunkServers) {
        if (!view.isUp(server)) continue;
        const { replicas }: ChunkServerState = view.stateOf(server);
        for (const handle of replicas.keys()) counts.set(handle, (counts.get(handle) ?? 0) + 1);
      }
      const chunks = [...newestMetadata(view, options).chunks.values()].filter(({ version }) => version > 0);
      const missing = chunks.find(({ handle }) => (counts.get(handle) ?? 0) < options.replicationGoal);
      return missing === undefined ? undefined : `chunk ${missing.handle} has ${counts.get(missing.handle) ?? 0}`;
    },
  );
}

function workloadOf(client: number, lengthMicros: Micros): RandomWorkload {
  return {
    kind: 'random',
    concurrency: 1,
    weights: { ...DEFAULT_WEIGHTS, write: 5, read: 10, list: 0 },
    writtenPaths: [`/written-${client}`],
    appendedPaths: [`/appended-${client}`],
    directories: [`/directory-${client}`],
    writeSpanChunks: 1,
    pauseMinMicros: 10 * MILLISECOND,
    pauseMaxMicros: 200 * MILLISECOND,
    stopAtMicros: lengthMicros,
  };
}

/** Returns programs whose nodes have the files and replicas when they boot for the first time. */
function makeFilledPrograms(
  { chunkServers, replicationGoal }: BarkfsOptions,
  chunkCount: number,
): ReturnType<typeof makeBarkfsPrograms> {
  const distance = Math.floor(chunkServers.length / replicationGoal);
  const serversOf = (handle: ChunkHandle): NodeId[] =>
    Array.from(
      { length: replicationGoal },
      (_, replica) => chunkServers[(handle + replica * distance) % chunkServers.length]!,
    );
  const chunksOf = new Map(chunkServers.map((server): [NodeId, ChunkHandle[]] => [server, []]));
  for (let handle = 1; handle <= chunkCount; handle += 1) {
    for (const server of serversOf(handle)) chunksOf.get(server)!.push(handle);
  }
  return makeBarkfsPrograms({
    wrapMaster: (master) => ({
      ...master,
      start(host, options) {
        const state = master.start(host, options);
        if (state.lastApplied === 0) addFiles(state.machine, chunkCount, replicationGoal);
        return state;
      },
    }),
    wrapChunkServer: (chunkServer) => ({
      ...chunkServer,
      start(host, options) {
        const state = chunkServer.start(host, options);
        if (!state.diskWasEmpty) return state;
        const { session } = state;
        const master = state.master.node;
        for (const handle of chunksOf.get(host.id)!) {
          chunkServer.onMessage(
            state,
            { type: 'adopt-version', session, term: 0, handle, version: 1, create: true },
            master,
            host,
          );
          const mutation = { handle, version: 1, serial: 1, kind: 'write', offset: 0, data: CONTENTS } as const;
          chunkServer.onMessage(state, { type: 'mutation', mutation }, master, host);
        }
        return state;
      },
    }),
  });
}

function addFiles(metadata: MasterMetadata, chunkCount: number, replicationGoal: number): void {
  const apply = (operation: MasterOperation): void => void applyMasterOperation(metadata, operation);
  apply({ kind: 'open-session', client: FORMATTER, request: 0, maxSessions: 1 });
  for (let handle = 1; handle <= chunkCount; handle += 1) {
    const fileId = Math.ceil(handle / CHUNKS_PER_FILE);
    const index = (handle - 1) % CHUNKS_PER_FILE;
    if (index === 0) {
      const change = { f: 'create', path: `/file-${fileId}` } as const;
      const once = { session: 1, request: fileId, firstOpen: fileId };
      apply({
        kind: 'namespace',
        client: FORMATTER,
        once,
        change,
        wall: 0,
        terms: { keepUntilWall: 0, chunkBytes: 0, replicationGoal },
      });
    }
    apply({ kind: 'add-chunk', fileId, index, replicationGoal, wall: 0 });
    apply({
      kind: 'versions',
      granting: [{ handle, version: 1, servers: [] }],
      granted: [{ handle, version: 1, isLeased: true, isSettled: true }],
    });
  }
}
