/** Lab 4C: the key-value server with snapshots. */
import { SECOND, type Scenario } from '@barksim/authoring';
import { LOG_LIMIT, MAX_LOG_ENTRIES, SMALL_SNAPSHOTS } from './lab-3d.ts';
import { rsmSnapshot } from './lab-4a.ts';
import { measureSpeed, ONE_BUSY_CLIENT } from './lab-4b.ts';
import { keyValueScenario } from './lab-kv.ts';
import { ELECTION_MICROS, AGREEMENT_MICROS } from './lab-script.ts';
import { labScenario } from './lab-test.ts';

const snapshotRpc = labScenario({
  name: 'mit/4c-snapshot-rpc',
  title: 'SnapshotRPC (4C)',
  summary: 'a server that missed several snapshots receives one',
  description:
    'One of three servers is disconnected for 60 operations, which is six snapshots. After it returns it needs a ' +
    'snapshot. Then another server is disconnected, and the restored server forms a majority with the remaining ' +
    `one.${LOG_LIMIT}`,
  servers: 3,
  durationMicros: 14 * SECOND,
  settings: { raft: SMALL_SNAPSHOTS },
  maxLogEntries: MAX_LOG_ENTRIES,
  bugs: ['N7', 'N13'],
  expectedCoverage: ['fault/isolation', 'raft/snapshot-installed'],
  write(script) {
    script.agree();
    script.rememberLeader();
    const from = script.now;
    const disconnected = script.disconnect('remembered-1+1');
    for (let i = 0; i < 6; i += 1) {
      script.start(10);
      script.wait(AGREEMENT_MICROS);
    }
    script.agree(2);
    script.end(disconnected);
    script.agree(3, ELECTION_MICROS);
    const other = script.disconnect('remembered-1+2');
    script.agree(2, ELECTION_MICROS);
    script.end(other);
    script.agree(3, ELECTION_MICROS);
    script.budget('snapshots-sent', 'snapshots', from, { atLeast: 1 });
  },
});

const MAX_SNAPSHOT_CHARS = 500;

const snapshotSize = labScenario({
  name: 'mit/4c-snapshot-size',
  title: 'SnapshotSize (4C)',
  summary: "snapshots contain the store's values, not the operation history",
  description:
    'One client runs 200 operations on four keys, with a snapshot every ten entries. No snapshot is longer ' +
    `than ${MAX_SNAPSHOT_CHARS} characters. The lab allows 500 bytes.${LOG_LIMIT}`,
  servers: 3,
  durationMicros: 10 * SECOND,
  settings: { raft: SMALL_SNAPSHOTS },
  maxLogEntries: MAX_LOG_ENTRIES,
  maxSnapshotChars: MAX_SNAPSHOT_CHARS,
  write(script) {
    script.agree();
    for (let i = 0; i < 20; i += 1) {
      const last = script.start(10);
      script.wait(AGREEMENT_MICROS);
      script.demandApplied(last, 3);
    }
  },
});

const speed = labScenario({
  name: 'mit/4c-speed',
  title: 'Speed (4C)',
  summary: 'operations take much less time than a heartbeat interval, even with snapshots',
  description:
    'Like Speed (4B), with a snapshot every ten entries. Budget: at least a hundred operations in 3.3 ' +
    `seconds.${LOG_LIMIT}`,
  servers: 3,
  durationMicros: 8 * SECOND,
  settings: { ...ONE_BUSY_CLIENT, raft: SMALL_SNAPSHOTS },
  maxLogEntries: MAX_LOG_ENTRIES,
  write(script) {
    measureSpeed(script);
    script.agree(3, ELECTION_MICROS);
  },
});

const snapshots = true;

export const lab4C: readonly Scenario[] = [
  rsmSnapshot,
  snapshotRpc,
  snapshotSize,
  speed,
  keyValueScenario({
    name: 'mit/4c-snapshot-recover',
    title: 'SnapshotRecover (4C)',
    clients: 1,
    snapshots,
    crashes: true,
    bugs: ['N7', 'N17'],
  }),
  keyValueScenario({
    name: 'mit/4c-snapshot-recover-many-clients',
    title: 'SnapshotRecoverManyClients (4C)',
    clients: 9,
    snapshots,
    crashes: true,
    bugs: ['N7', 'N17'],
  }),
  keyValueScenario({
    name: 'mit/4c-snapshot-unreliable',
    title: 'SnapshotUnreliable (4C)',
    clients: 5,
    snapshots,
    unreliable: true,
    bugs: ['X1'],
  }),
  keyValueScenario({
    name: 'mit/4c-snapshot-unreliable-recover',
    title: 'SnapshotUnreliableRecover (4C)',
    clients: 5,
    snapshots,
    unreliable: true,
    crashes: true,
    bugs: ['X1', 'N7'],
  }),
  keyValueScenario({
    name: 'mit/4c-snapshot-unreliable-recover-concurrent-partition',
    title: 'SnapshotUnreliableRecoverConcurrentPartition (4C)',
    clients: 5,
    snapshots,
    unreliable: true,
    crashes: true,
    partitions: true,
    bugs: ['X1', 'N7', 'N13'],
  }),
  keyValueScenario({
    name: 'mit/4c-snapshot-unreliable-recover-concurrent-partition-linearizable',
    title: 'SnapshotUnreliableRecoverConcurrentPartitionLinearizable (4C)',
    servers: 7,
    clients: 9,
    snapshots,
    unreliable: true,
    crashes: true,
    partitions: true,
    bugs: ['X1', 'N7', 'N13'],
  }),
];
