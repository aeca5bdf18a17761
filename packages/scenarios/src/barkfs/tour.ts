/**
 * A demo scenario. A client writes to a file. Then a primary is cut off while its clock runs slow, the Raft leader
 * crashes, and a replica is corrupted. The client still reads the file back intact.
 */
import { at, defineScenario, MILLISECOND, SECOND, type Check, type Scenario } from '@barksim/authoring';
import { payloadText, type Plan, type WorldView } from '@barksim/authoring/protocols';
import { readRecords, REPLICA_FILE_PREFIX, type FileOperation, type ReadResult } from '@barksim/barkfs-nodes/barkfs';
import { barkfsChecks, barkfsCluster } from './cluster.ts';
import { FILE_WHOLE } from './properties/property-names.ts';
import type { BarkfsSettings } from './settings.ts';
import { clusterOptions, QUICK_DISK, QUIET_NETWORK } from './settings.ts';
import { makeRecord } from './workload/records.ts';
import { perform, type ScriptStep } from './workload/workload.ts';

const PATH = '/kennel/walks';
/** When the primary is cut off. Its clock runs at half speed, so it trusts its 2 s lease for almost 4 s. */
const PARTITION = { at: 1 * SECOND, until: 5 * SECOND };
const DRIFT_PPM = -500_000;
const MASTER_CRASH_MICROS = 6 * SECOND;
const CORRUPTION_MICROS = 9 * SECOND;
const RUN_MICROS = 14 * SECOND;
/** The initial contents of the file, which fill one and a half chunks. */
const WRITTEN = makeRecord(6, 0, 1536);
const RECORDS: readonly string[] = [1, 2].map((number) => makeRecord(6, number, 200));

function say(text: string): ScriptStep {
  return { do: 'say', text };
}

const READ_ALL: FileOperation = { f: 'read', path: PATH, offset: 0, length: 8 * 1024 };

const STEPS: readonly ScriptStep[] = [
  { do: 'wait', micros: 600 * MILLISECOND },
  say(`creates ${PATH} and writes ${WRITTEN.length} bytes, which take two chunks`),
  perform({ f: 'mkdir', path: '/kennel' }),
  perform({ f: 'create', path: PATH }),
  perform({ f: 'write', path: PATH, offset: 0, data: WRITTEN }),
  perform(READ_ALL),
  { do: 'wait-until', micros: 3_500 * MILLISECOND },
  say('appends a record while the primary is cut off from the masters'),
  perform({ f: 'append', path: PATH, record: RECORDS[0]! }),
  { do: 'wait-until', micros: 7_500 * MILLISECOND },
  say('appends a record after the active master crashes'),
  perform({ f: 'append', path: PATH, record: RECORDS[1]! }),
  { do: 'wait-until', micros: 13 * SECOND },
  perform(READ_ALL),
  say('has read the whole file again'),
];

const SETTINGS: BarkfsSettings = {
  masterCount: 3,
  chunkServerCount: 5,
  workloads: [{ kind: 'script', steps: STEPS }],
  options: {},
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
    { kind: 'partition', groups: [['primary'], clusterOptions(SETTINGS).masters], ...PARTITION },
    { kind: 'clock-drift', nodes: ['primary'], driftPpm: DRIFT_PPM, ...PARTITION },
    { kind: 'crash', at: MASTER_CRASH_MICROS, nodes: ['leader'] },
    { kind: 'bit-rot', at: CORRUPTION_MICROS, node: 'secondary', filePrefix: REPLICA_FILE_PREFIX },
  ],
};

/** Describes how the file differs from what was written, or returns undefined if it matches. */
function findFileDifference(view: WorldView): string | undefined {
  const reads = view.history.operations.filter((record) => record.operation.f === 'read' && record.outcome === 'ok');
  const contents = reads.map((record) => payloadText((record.result as ReadResult).data));
  const [before, after] = contents;
  if (before === undefined || after === undefined) return `${contents.length} of 2 reads succeeded`;
  if (!after.startsWith(before)) return `the first ${before.length} bytes have changed since the first read`;
  if (!after.startsWith(WRITTEN)) return 'the file does not start with the written data';
  const found = readRecords(after.slice(WRITTEN.length)).map(({ id }) => id);
  const expected = readRecords(RECORDS.join('')).map(({ id }) => id);
  return found.join() === expected.join()
    ? undefined
    : `records are missing or out of order (found ${found.length} of ${expected.length})`;
}

const FILE_WHOLE_AT_END: Check = at(
  RUN_MICROS,
  { name: FILE_WHOLE, expected: 'after all faults, the file contains every acknowledged byte and record' },
  (_nodes, { view }) => findFileDifference(view) ?? true,
);

export const barkfsTour: Scenario = defineScenario({
  ...barkfsCluster,
  name: 'barkfs/tour',
  description:
    'a file survives a partition, clock skew, a crash and a corrupt replica\n' +
    'The cluster has three masters, five chunk servers, and three replicas of every chunk. A client writes to a ' +
    'file. A primary is cut off from the masters, and because its clock is slow, it still trusts its lease after ' +
    'another server takes over. Then the Raft leader crashes and a replica is corrupted. At the end, the client ' +
    'must read back everything it wrote.',
  duration: RUN_MICROS,
  rules: {
    expectedCoverage: [
      'fault/partition',
      'fault/clock-drift',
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
