/**
 * A narrated run. A client writes to a file. Then a chunk server crashes, the leading master crashes, and a replica
 * becomes corrupt. The client reads the file back unchanged. The notes in the trace explain each step.
 */
import { at, defineScenario, MILLISECOND, SECOND, type Check, type Scenario } from '@barksim/authoring';
import { payloadText, type Plan, type WorldView } from '@barksim/authoring/protocols';
import { readRecords, REPLICA_FILE_PREFIX, type FileOperation, type ReadResult } from '@barksim/barkfs-nodes/barkfs';
import { barkfsChecks, barkfsCluster } from './cluster.ts';
import { FILE_WHOLE } from './properties/property-names.ts';
import type { BarkfsSettings } from './settings.ts';
import { QUICK_DISK, QUIET_NETWORK } from './settings.ts';
import { makeRecord } from './workload/records.ts';
import { perform, type ScriptStep } from './workload/workload.ts';

const PATH = '/kennel/walks';
const SERVER_CRASH_MICROS = 1_500 * MILLISECOND;
const MASTER_CRASH_MICROS = 4 * SECOND;
const CORRUPTION_MICROS = 7 * SECOND;
const RUN_MICROS = 12 * SECOND;
/** One and a half chunks. */
const WRITTEN = makeRecord(6, 0, 1536);
const RECORDS: readonly string[] = [1, 2, 3, 4, 5].map((number) => makeRecord(6, number, 200));
const LAST_RECORD = makeRecord(6, 6, 200);

function say(text: string): ScriptStep {
  return { do: 'say', text };
}

const READ_ALL: FileOperation = { f: 'read', path: PATH, offset: 0, length: 8 * 1024 };

const STEPS: readonly ScriptStep[] = [
  { do: 'wait', micros: 600 * MILLISECOND },
  say(`creates the directory /kennel and the file ${PATH}`),
  perform({ f: 'mkdir', path: '/kennel' }),
  perform({ f: 'create', path: PATH }),
  say(`writes ${WRITTEN.length} bytes. A chunk has 1024 bytes, so the file gets two chunks`),
  perform({ f: 'write', path: PATH, offset: 0, data: WRITTEN }),
  say(`appends ${RECORDS.length} records of 200 bytes. The last one does not fit, and goes to a third chunk`),
  ...RECORDS.map((record) => perform({ f: 'append', path: PATH, record })),
  say('reads the whole file'),
  perform(READ_ALL),
  { do: 'wait', micros: MASTER_CRASH_MICROS + SECOND },
  say('appends another record. A chunk server and a master have crashed since the last one'),
  perform({ f: 'append', path: PATH, record: LAST_RECORD }),
  { do: 'wait', micros: 4 * SECOND },
  say('reads the whole file again'),
  perform(READ_ALL),
  say('has read every byte and every record that it wrote'),
];

const SETTINGS: BarkfsSettings = {
  masterCount: 3,
  chunkServerCount: 5,
  workloads: [{ kind: 'script', steps: STEPS }],
  options: { narrate: true },
  network: QUIET_NETWORK,
  disk: QUICK_DISK,
  clocks: [],
  quietFromMicros: CORRUPTION_MICROS,
  registrationBoundMicros: 2 * SECOND,
  replicationBoundMicros: 5 * SECOND,
};

const PLAN: Plan = {
  settings: SETTINGS,
  faults: [
    { kind: 'crash', at: SERVER_CRASH_MICROS, nodes: ['primary'] },
    { kind: 'crash', at: MASTER_CRASH_MICROS, nodes: ['leader'] },
    { kind: 'bit-rot', at: CORRUPTION_MICROS, node: 'secondary', filePrefix: REPLICA_FILE_PREFIX },
  ],
};

/** Returns how the file differs from what was written, or undefined. */
function findFileDifference(view: WorldView): string | undefined {
  const reads = view.history.operations.filter((record) => record.operation.f === 'read' && record.outcome === 'ok');
  const contents = reads.map((record) => payloadText((record.result as ReadResult).data));
  const [before, after] = [contents[0], contents[1]];
  if (before === undefined || after === undefined) return `${contents.length} of 2 reads succeeded`;
  if (!after.startsWith(before)) return `the first ${before.length} bytes have changed since the first read`;
  if (!after.startsWith(WRITTEN)) return 'a file that does not start with the written data';
  const found = readRecords(after.slice(WRITTEN.length)).map(({ id }) => id);
  const expected = readRecords(RECORDS.join('') + LAST_RECORD).map(({ id }) => id);
  return found.join() === expected.join()
    ? undefined
    : `${found.length} of ${expected.length} records, or in the wrong order`;
}

const FILE_WHOLE_AT_END: Check = at(
  RUN_MICROS,
  { name: FILE_WHOLE, expected: 'after all faults, the file reads back with every acknowledged byte and record' },
  (_nodes, { view }) => findFileDifference(view),
);

export const barkfsTour: Scenario = defineScenario({
  ...barkfsCluster,
  name: 'barkfs/tour',
  description:
    'for `run --notes`: a file survives the loss of a chunk server, of the leading master, and of a replica\n' +
    'There are three masters, five chunk servers, and three replicas of every chunk. A client writes to a file. Then a ' +
    'chunk server and the leading master crash permanently, and a replica becomes corrupt. The other masters elect a ' +
    'leader, which replaces the lost replicas. At the end, the client must read everything that it wrote.',
  duration: RUN_MICROS,
  rules: {
    expectedCoverage: [
      'fault/crash',
      'fault/bit-rot',
      'barkfs/lease-granted',
      'barkfs/server-declared-dead',
      'barkfs/re-replicated',
      'barkfs/checksum-failure-caught',
    ],
  },
  faults: { ...barkfsCluster.faults, draw: () => PLAN },
  checks: (settings) => [...barkfsChecks(settings), FILE_WHOLE_AT_END],
});
