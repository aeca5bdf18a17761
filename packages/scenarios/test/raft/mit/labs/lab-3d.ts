/** Lab 3D: snapshots. Servers take a snapshot every ten entries, and then remove these entries from the log. */
import type { RaftOptions } from '@barksim/barkfs-nodes/raft';
import { MILLISECOND, SECOND } from '@barksim/authoring';
import { ELECTION_MICROS, AGREEMENT_MICROS, type LabScript, type ActiveFault } from './lab-script.ts';
import { labScenario } from './lab-test.ts';
import { SLOW_ELECTIONS, UNRELIABLE } from './lab-settings.ts';

const SNAPSHOT_AFTER = 10;
/** The lab allows 2,000 bytes, with about 50 bytes per command. */
export const MAX_LOG_ENTRIES = 40;
export const SMALL_SNAPSHOTS: Partial<RaftOptions> = { snapshotAfterEntries: SNAPSHOT_AFTER, trailingEntries: 0 };

const ITERATIONS = 6;

/** Repeatedly takes a server down until the others have taken a snapshot. Every third round targets the leader. */
function missSnapshots(script: LabScript, fail: (target: string) => ActiveFault, withinMicros: number): void {
  const from = script.now;
  for (let i = 0; i < ITERATIONS; i += 1) {
    script.agree(3, withinMicros);
    const fault = fail(i % 3 === 1 ? 'leader' : 'leader+1');
    script.agree(2, withinMicros);
    for (let burst = 0; burst < 3; burst += 1) {
      script.start(script.random.int(SNAPSHOT_AFTER / 2, SNAPSHOT_AFTER));
      script.wait(AGREEMENT_MICROS);
    }
    script.end(fault);
  }
  script.agree(3, withinMicros);
  script.budget('snapshots-sent', 'snapshots', from, { atLeast: 1 });
}

const INSTALL_STEPS =
  'In each of six rounds, one of three servers (sometimes the leader) is disconnected. The others commit 15 to 30 ' +
  'commands and take a snapshot. The server catches up from that snapshot when it returns, and all three agree.';
export const LOG_LIMIT = ` No log contains more than ${MAX_LOG_ENTRIES} entries.`;

const snapshotBasic = labScenario({
  name: 'mit/3d-snapshot-basic',
  title: 'SnapshotBasic (3D)',
  summary: 'snapshots keep logs short',
  description: `A hundred commands arrive in bursts, and servers take a snapshot every ten entries.${LOG_LIMIT}`,
  servers: 3,
  durationMicros: 8 * SECOND,
  settings: { raft: SMALL_SNAPSHOTS },
  maxLogEntries: MAX_LOG_ENTRIES,
  write(script) {
    script.agree();
    for (let i = 0; i < 10; i += 1) {
      const last = script.start(10);
      script.wait(AGREEMENT_MICROS);
      script.demandApplied(last, 3);
    }
    script.agree();
  },
});

const snapshotInstall = labScenario({
  name: 'mit/3d-snapshot-install',
  title: 'SnapshotInstall (3D)',
  summary: 'a server that missed compacted entries receives a snapshot',
  description: INSTALL_STEPS + LOG_LIMIT,
  servers: 3,
  durationMicros: 36 * SECOND,
  settings: { raft: SMALL_SNAPSHOTS },
  maxLogEntries: MAX_LOG_ENTRIES,
  bugs: ['N13', 'R29', 'E25'],
  expectedCoverage: ['fault/isolation', 'raft/snapshot-installed'],
  write: (script) => missSnapshots(script, (target) => script.disconnect(target), ELECTION_MICROS),
});

const snapshotInstallUnreliable = labScenario({
  name: 'mit/3d-snapshot-install-unreliable',
  title: 'SnapshotInstallUnreliable (3D)',
  summary: 'like SnapshotInstall, with one message in ten lost',
  description: `${INSTALL_STEPS} Messages take up to 27 ms, and one in ten is lost.${LOG_LIMIT}`,
  servers: 3,
  durationMicros: 66 * SECOND,
  settings: { raft: { ...SLOW_ELECTIONS, ...SMALL_SNAPSHOTS }, network: UNRELIABLE },
  maxLogEntries: MAX_LOG_ENTRIES,
  bugs: ['N13'],
  expectedCoverage: ['fault/isolation', 'raft/snapshot-installed', 'network/lost'],
  write: (script) => missSnapshots(script, (target) => script.disconnect(target), 2 * ELECTION_MICROS),
});

const snapshotInstallCrash = labScenario({
  name: 'mit/3d-snapshot-install-crash',
  title: 'SnapshotInstallCrash (3D)',
  summary: 'a crashed server restarts from its own snapshot and receives a newer one',
  description: `${INSTALL_STEPS} Servers lose power instead of being disconnected.${LOG_LIMIT}`,
  servers: 3,
  durationMicros: 36 * SECOND,
  settings: { raft: SMALL_SNAPSHOTS },
  maxLogEntries: MAX_LOG_ENTRIES,
  bugs: ['N7', 'N13', 'N17', 'R29'],
  expectedCoverage: ['fault/crash', 'raft/snapshot-installed'],
  write: (script) => missSnapshots(script, (target) => script.crash(target), ELECTION_MICROS),
});

const snapshotInstallUnreliableCrash = labScenario({
  name: 'mit/3d-snapshot-install-unreliable-crash',
  title: 'SnapshotInstallUnCrash (3D)',
  summary: 'like SnapshotInstallCrash, with one message in ten lost',
  description:
    `${INSTALL_STEPS} Servers lose power instead of being disconnected. Messages take up to 27 ms, and one in ten is ` +
    `lost.${LOG_LIMIT}`,
  servers: 3,
  durationMicros: 66 * SECOND,
  settings: { raft: { ...SLOW_ELECTIONS, ...SMALL_SNAPSHOTS }, network: UNRELIABLE },
  maxLogEntries: MAX_LOG_ENTRIES,
  bugs: ['N13'],
  expectedCoverage: ['fault/crash', 'raft/snapshot-installed', 'network/lost'],
  write: (script) => missSnapshots(script, (target) => script.crash(target), 2 * ELECTION_MICROS),
});

const snapshotAllCrash = labScenario({
  name: 'mit/3d-snapshot-all-crash',
  title: 'SnapshotAllCrash (3D)',
  summary: 'all servers repeatedly lose power and restart from their snapshots and logs',
  description:
    'In each of five rounds, all three servers lose power after a random number of commands, with or without a new ' +
    `snapshot. They restart from their snapshots and logs, and then agree.${LOG_LIMIT}`,
  servers: 3,
  durationMicros: 20 * SECOND,
  settings: { raft: SMALL_SNAPSHOTS },
  maxLogEntries: MAX_LOG_ENTRIES,
  bugs: ['F13', 'N7', 'N15', 'N17'],
  expectedCoverage: ['fault/crash'],
  write(script) {
    for (let i = 0; i < 5; i += 1) {
      script.agree(3, ELECTION_MICROS);
      script.start(script.random.int(SNAPSHOT_AFTER / 2, 2 * SNAPSHOT_AFTER));
      script.wait(AGREEMENT_MICROS);
      crashAllServers(script);
    }
    script.agree(3, ELECTION_MICROS);
  },
});

function crashAllServers(script: LabScript): void {
  const down = script.crash(0, 1, 2);
  script.wait(50 * MILLISECOND);
  script.end(down);
}

const snapshotInit = labScenario({
  name: 'mit/3d-snapshot-init',
  title: 'SnapshotInit (3D)',
  summary: 'a server restarts twice from the same snapshot',
  description:
    'All three servers lose power after 15 commands and restart from a snapshot. They commit one command, lose ' +
    `power again, and commit another one.${LOG_LIMIT}`,
  servers: 3,
  durationMicros: 11 * SECOND,
  settings: { raft: SMALL_SNAPSHOTS },
  maxLogEntries: MAX_LOG_ENTRIES,
  bugs: ['N7', 'N17'],
  expectedCoverage: ['fault/crash'],
  write(script) {
    script.agree();
    script.start(15);
    script.wait(AGREEMENT_MICROS);
    crashAllServers(script);
    script.agree(3, ELECTION_MICROS);
    crashAllServers(script);
    script.agree(3, ELECTION_MICROS);
  },
});

export const lab3D = [
  snapshotBasic,
  snapshotInstall,
  snapshotInstallUnreliable,
  snapshotInstallCrash,
  snapshotInstallUnreliableCrash,
  snapshotAllCrash,
  snapshotInit,
];
