/**
 * A scenario in which all masters are lost and new ones start from a backup (docs/internals/barkfs.md, Backups). It has
 * its own checks, because a restore rolls back acknowledged changes and would violate the usual properties.
 */
import {
  at,
  defineScenario,
  group,
  SECOND,
  type Fault,
  type NodeId,
  type RandomStream,
  type Scenario,
} from '@barksim/authoring';
import { wrapHost, type AnyProgram, type WorldView } from '@barksim/authoring/protocols';
import {
  formatRestoredMaster,
  makeBarkfsOptions,
  type BarkfsOptions,
  type ChunkServerState,
  type ClientOperation,
} from '@barksim/barkfs-nodes/barkfs';
import { DEFAULT_RAFT_OPTIONS } from '@barksim/barkfs-nodes/raft';
import { override } from '../../override.ts';
import { newestMetadata } from '../masters.ts';
import { chunkServerNarrator } from '../narrators/chunk-server-narrator.ts';
import { masterNarrator } from '../narrators/master-narrator.ts';
import { fileClientNarrator } from '../narrators/words.ts';
import { makeBarkfsPrograms } from '../programs.ts';
import { GARBAGE_DELETED, RESTORE_KEEPS_DATA } from '../properties/property-names.ts';
import { QUICK_DISK, QUIET_NETWORK } from '../settings.ts';
import { perform, type ScriptStep } from '../workload/workload.ts';
import { between } from './under-load.ts';

const OLD_MASTERS = [0, 1, 2];
const NEW_MASTERS = [3, 4, 5];
const CHUNK_SERVERS = [6, 7, 8, 9];
const TOPOLOGY = { masters: [...OLD_MASTERS, ...NEW_MASTERS], chunkServers: CHUNK_SERVERS };
const PURGE_MICROS = 16 * SECOND;
const RUN_MICROS = 19 * SECOND;

/** The files that must survive the restore. Each one contains its own path. */
const KEPT_FILES = ['/old-1', '/old-2', '/new'];

const waitUntil = (micros: number): ScriptStep => ({ do: 'wait-until', micros });
const steps = (...operations: ClientOperation[]): ScriptStep[] => operations.map(perform);
const store = (path: string): ScriptStep[] => steps({ f: 'create', path }, { f: 'write', path, offset: 0, data: path });
const READS = steps(...KEPT_FILES.map((path) => ({ f: 'read', path, offset: 0, length: path.length }) as const));

const DRAIN = { f: 'drain', server: CHUNK_SERVERS[0]! } as const;

const SCRIPT: readonly ScriptStep[] = [
  ...store('/old-1'),
  ...store('/old-2'),
  ...steps(DRAIN, { f: 'report', subject: 'backup' }, { ...DRAIN, f: 'undrain' }),
  waitUntil(2 * SECOND),
  // The old masters allocate handles and versions that aren't in the backup.
  ...store('/orphan-1'),
  ...steps({ f: 'snapshot', path: '/old-1', to: '/copy' }, { f: 'append', path: '/old-2', record: 'later' }),
  ...store('/orphan-2'),
  waitUntil(10 * SECOND),
  // This first change fails if the client still has a session from the old masters.
  ...steps({ f: 'mkdir', path: '/directory' }),
  ...store('/new'),
  ...READS,
  ...steps(DRAIN),
  waitUntil(PURGE_MICROS),
  ...steps({ f: 'purge-orphans' }, DRAIN),
  waitUntil(PURGE_MICROS + SECOND),
  ...READS,
];

const { master, chunkServer, fileClient } = makeBarkfsPrograms();

/** A client that sends its backup to the new masters, in place of `barkfs restore`, which writes to their disks. */
const operator: AnyProgram = {
  ...fileClient,
  messageTypes: [...fileClient.messageTypes, 'backup'],
  onMessage(state, message, from, host) {
    const { history } = host;
    const ok: typeof history.ok = (id, result: any) => {
      history.ok(id, result);
      if ('report' in result) for (const node of NEW_MASTERS) host.send(node, { type: 'backup', ...result });
    };
    fileClient.onMessage(state, message, from, wrapHost(host, { history: override(history, { ok }) }));
  },
};

/** A replacement master. It ignores the cluster until it restarts with the backup on its disk. */
const newMaster: AnyProgram = {
  ...master,
  messageTypes: [...master.messageTypes, 'backup'],
  format() {},
  onMessage(state, message, from, host) {
    if (message.type !== 'backup') return master.onMessage(state, message, from, host);
    formatRestoredMaster(host.disk, host.id, NEW_MASTERS, message.report);
    host.disk.sync();
  },
};

export const barkfsRestore: Scenario = defineScenario({
  name: 'barkfs/restore',
  description:
    'all masters are lost, and new ones start from an older backup\n' +
    'A client writes files before and after a backup. All masters are then lost, and new ones start from the backup ' +
    'while chunk servers and a new master crash. Files in the backup and files written after the restore must be ' +
    'readable. Chunks that are not in the backup must be kept until the operator purges them, and until then the ' +
    'masters must refuse to drain a server.',
  duration: RUN_MICROS,
  faults: {
    until: 12 * SECOND,
    draw(streams) {
      const consistency = streams.stream('plan').pick<BarkfsOptions['consistency']>(['paper', 'strict']);
      return {
        settings: makeBarkfsOptions(TOPOLOGY, { consistency }),
        faults: drawFaults(streams.stream('faults')),
        requiresFaults: true,
      };
    },
  },
  rules: { expectedCoverage: ['barkfs/orphan-dropped', 'barkfs/fenced'] },
  nodes(barkfs) {
    const raft = { clusterSize: 6, spareCount: 3, preVote: true, checkQuorum: true, awaitsDurableSnapshots: true };
    const options = { ...DEFAULT_RAFT_OPTIONS, ...raft, barkfs };
    return {
      old: group(master, { count: OLD_MASTERS.length, options, narrator: masterNarrator }),
      m: group(newMaster, { count: NEW_MASTERS.length, options, narrator: masterNarrator }),
      cs: group(chunkServer, { count: CHUNK_SERVERS.length, options: barkfs, narrator: chunkServerNarrator }),
      c: group(operator, {
        count: 1,
        options: { barkfs, workload: { kind: 'script', steps: SCRIPT } },
        narrator: fileClientNarrator,
      }),
    };
  },
  network: QUIET_NETWORK,
  disk: QUICK_DISK,
  checks: [
    at(
      PURGE_MICROS - 1,
      { name: RESTORE_KEEPS_DATA, expected: 'before the purge, drain requests are refused and no server is draining' },
      (_nodes, { view }) => findWrongDrain(view, 'EBUSY', []) ?? true,
    ),
    at(
      RUN_MICROS,
      { name: RESTORE_KEEPS_DATA, expected: 'after the purge, the masters accept a drain request' },
      (_nodes, { view }) => findWrongDrain(view, 'ok', [DRAIN.server]) ?? true,
    ),
    at(
      PURGE_MICROS - 1,
      {
        name: RESTORE_KEEPS_DATA,
        expected: 'replicas of chunks that are not in the backup are kept until the purge',
      },
      (_nodes, { view }) => countOrphans(view) >= 2 || `${countOrphans(view)} of these replicas remain`,
    ),
    at(
      RUN_MICROS,
      { name: RESTORE_KEEPS_DATA, expected: 'backed-up files and files written after the restore read back correctly' },
      (_nodes, { view }) => findWrongRead(view) ?? true,
    ),
    at(
      RUN_MICROS,
      { name: GARBAGE_DELETED, expected: 'after the purge, the replicas of unknown chunks are deleted' },
      (_nodes, { view }) => countOrphans(view) === 0 || `${countOrphans(view)} are left`,
    ),
  ],
});

/** Picks random crashes before and after the restore. At most one chunk server is down at a time. */
function drawFaults(random: RandomStream): Fault[] {
  const crash = (nodes: readonly NodeId[], at: number): Fault => ({
    kind: 'crash',
    nodes: [random.pick(nodes)],
    at,
    until: at + between(random, 100, 2_500),
  });
  const faults: Fault[] = [
    { kind: 'crash', nodes: OLD_MASTERS, at: between(random, 2_100, 4_500) },
    { kind: 'crash', nodes: NEW_MASTERS, at: 5 * SECOND, until: 5 * SECOND + 1 },
    crash(NEW_MASTERS, between(random, 5_001, 9_000)),
    ...[2_100, 5_500, 8_900].map((millis) => crash(CHUNK_SERVERS, between(random, millis, millis + 600))),
  ];
  return faults.sort((left, right) => left.at - right.at);
}

const restoredMetadata = (view: WorldView) =>
  newestMetadata(view, makeBarkfsOptions({ ...TOPOLOGY, masters: NEW_MASTERS }));

/** Checks that the last `drain` ended with `ending` and that exactly `servers` are draining. Describes any mismatch. */
function findWrongDrain(view: WorldView, ending: 'ok' | 'EBUSY', servers: readonly NodeId[]): string | undefined {
  const { outcome, result } = view.history.operations.findLast(({ operation }) => operation.f === 'drain')!;
  const draining = [...restoredMetadata(view).draining];
  if ((outcome === 'ok' ? 'ok' : result) === ending && draining.join() === servers.join()) return undefined;
  return `the drain ended with ${JSON.stringify(result)}, and the draining servers are [${draining.join(', ')}]`;
}

function countOrphans(view: WorldView): number {
  const { chunks } = restoredMetadata(view);
  const handles = CHUNK_SERVERS.flatMap((server) => [...(view.stateOf(server) as ChunkServerState).replicas.keys()]);
  return handles.filter((handle) => !chunks.has(handle)).length;
}

function findWrongRead(view: WorldView): string | undefined {
  const reads = view.history.operations.filter(({ operation }) => operation.f === 'read');
  if (reads.length < 2 * READS.length) return `only ${reads.length} reads started`;
  const wrong = reads.find(({ operation, result }) => result?.data !== operation.path);
  return wrong && `the read of ${wrong.operation.path} ended with ${JSON.stringify(wrong.result)}`;
}
