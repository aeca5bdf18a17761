/** Injects a fault at each message in the write path, one at a time. */
import {
  at,
  defineScenario,
  MILLISECOND,
  SECOND,
  type Check,
  type Fault,
  type NodeId,
  type Scenario,
} from '@barksim/authoring';
import type { Plan, RandomStreams } from '@barksim/authoring/protocols';
import type { BarkfsMessage } from '@barksim/barkfs-nodes/barkfs';
import { barkfsCluster, barkfsObservers } from '../cluster.ts';
import { FILE_WHOLE } from '../properties/property-names.ts';
import { QUIET_NETWORK, type BarkfsSettings } from '../settings.ts';
import { makeRecord } from '../workload/records.ts';
import { perform, type ScriptStep } from '../workload/workload.ts';

const MASTER = [0];
const SERVERS = [1, 2, 3];
const CLIENT = [4];

/** The messages exchanged during the first write to a chunk, in order, with their receivers. */
const MESSAGES: readonly (readonly [BarkfsMessage['type'], readonly NodeId[]])[] = [
  ['find-primary', MASTER],
  ['adopt-version', SERVERS],
  ['version-adopted', MASTER],
  ['grant-lease', SERVERS],
  ['lease-held', MASTER],
  ['chunk-found', CLIENT],
  ['push-data', SERVERS],
  ['data-pushed', CLIENT],
  ['write', SERVERS],
  ['mutation', SERVERS],
  ['mutation-ack', SERVERS],
  ['mutation-reply', CLIENT],
];

/** Two cases per message type: drop it, or crash its receiver. The client isn't crashed, as it would start over. */
const ROUNDS = MESSAGES.flatMap(([type, nodes]) =>
  (nodes === CLIENT ? [false] : [false, true]).map((crashes) => ({ type, nodes, crashes })),
);
const ROUND_MICROS = 3 * SECOND;
const FAULT_MICROS = 300 * MILLISECOND;
const RUN_MICROS = (ROUNDS.length + 1) * ROUND_MICROS;
const DATA = makeRecord(0, 0, 300);

const STEPS = ROUNDS.flatMap(({ type, crashes }, round): ScriptStep[] => {
  const path = `/${type}-${crashes ? 'crash' : 'loss'}`;
  return [
    perform({ f: 'create', path }),
    { do: 'wait-until', micros: (round + 1) * ROUND_MICROS + 1 },
    perform({ f: 'write', path, offset: 0, data: DATA }),
    perform({ f: 'read', path, offset: 0, length: DATA.length }),
  ];
});

function draw(streams: RandomStreams): Plan {
  const random = streams.stream('plan');
  const settings: BarkfsSettings = {
    masterCount: MASTER.length,
    chunkServerCount: SERVERS.length,
    workloads: [{ kind: 'script', steps: STEPS }],
    options: { pushBytes: 128, leaseMicros: SECOND, consistency: random.pick(['paper', 'strict']) },
    network: QUIET_NETWORK,
    disk: { syncMinMicros: MILLISECOND, syncMaxMicros: MILLISECOND },
    clocks: [],
    quietFromMicros: null,
    registrationBoundMicros: 0,
    replicationBoundMicros: 0,
  };
  const faults = ROUNDS.map(({ type, nodes, crashes }, round): Fault => {
    const at = (round + 1) * ROUND_MICROS;
    const window = { nodes, at, until: at + FAULT_MICROS };
    if (!crashes) return { kind: 'gray-failure', types: [type], atEnd: 'dropped', ...window };
    const writes = ['find-primary', 'adopt-version', 'version-adopted', 'write', 'mutation'].includes(type);
    const point = `${random.pick(['before', 'after'] as const)}-${writes ? 'write' : 'send'}` as const;
    return { kind: 'crash-at', handling: type, point, ...window };
  });
  return { settings, faults };
}

const ALL_WRITTEN: Check = at(
  RUN_MICROS,
  { name: FILE_WHOLE, expected: `each of the ${ROUNDS.length} files reads back with the data that was written` },
  (_nodes, { history }) => {
    const reads = history.operations.filter(({ operation, result }) => operation.f === 'read' && result?.data === DATA);
    return reads.length === ROUNDS.length || `only ${reads.length} read back correctly`;
  },
);

export const barkfsEveryRpc: Scenario = defineScenario({
  ...barkfsCluster,
  name: 'barkfs/every-rpc',
  description:
    'a fault at each message in the write path, one at a time\n' +
    `Writing to a new chunk involves ${MESSAGES.length} message types. A client writes ${ROUNDS.length} files. For ` +
    'each file, either the messages of one type are dropped, or the nodes that receive them crash. Every write must ' +
    'still succeed.',
  duration: RUN_MICROS,
  rules: {
    expectedCoverage: [
      'effect/gray-failure',
      'effect/crash-at',
      'barkfs/data-pushed',
      'barkfs/duplicate-request-recognised',
    ],
  },
  faults: { ...barkfsCluster.faults, draw },
  checks: (settings) => [...barkfsObservers(settings), ALL_WRITTEN],
});
