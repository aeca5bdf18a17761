/**
 * Lab 4A: the replicated state machine, which is the key-value store here. The Raft observer checks that each operation
 * takes effect once, and that all replicas are equal.
 */
import { MILLISECOND, SECOND } from '@barksim/authoring';
import { ELECTION_MICROS, AGREEMENT_MICROS, type LabScript } from './lab-script.ts';
import { LOG_LIMIT, MAX_LOG_ENTRIES, SMALL_SNAPSHOTS } from './lab-3d.ts';
import { labScenario } from './lab-test.ts';

function crashAllServers(script: LabScript): void {
  const down = script.crash(0, 1, 2);
  script.waitBetween(20 * MILLISECOND, 200 * MILLISECOND);
  script.end(down);
}

const rsmBasic = labScenario({
  name: 'mit/4a-basic',
  title: 'Basic (4A)',
  summary: 'ten operations, each executed by all three servers',
  description: 'Ten operations are submitted in sequence. All three servers execute each of them within 250 ms.',
  servers: 3,
  durationMicros: 6 * SECOND,
  write(script) {
    for (let i = 0; i < 10; i += 1) script.agree();
    script.demandCommitted(1 + 10);
  },
});

const rsmConcurrent = labScenario({
  name: 'mit/4a-concurrent',
  title: 'Concurrent (4A)',
  summary: 'fifty concurrent operations, each executed by all servers',
  description:
    'Fifty operations are submitted at the same time. All three servers execute them within 250 ms, and the log ' +
    'contains each operation once.',
  servers: 3,
  durationMicros: 5 * SECOND,
  write(script) {
    script.agree();
    const last = script.start(50);
    script.wait(AGREEMENT_MICROS);
    script.demandApplied(last, 3);
    script.demandCommitted(1 + 1 + 50);
  },
});

const rsmLeaderFailure = labScenario({
  name: 'mit/4a-leader-failure',
  title: 'LeaderFailure (4A)',
  summary: 'operations continue without the leader, which catches up when it returns',
  description:
    'The leader is disconnected, and the others execute an operation. The old leader returns and executes it too.',
  servers: 3,
  durationMicros: 9 * SECOND,
  bugs: ['R5', 'R11', 'R21'],
  expectedCoverage: ['fault/isolation', 'raft/leader-to-follower'],
  write(script) {
    script.agree();
    const leader = script.disconnect('leader');
    script.agree(2, ELECTION_MICROS);
    script.end(leader);
    script.agree(3, ELECTION_MICROS);
  },
});

const rsmLeaderPartition = labScenario({
  name: 'mit/4a-leader-partition',
  title: 'LeaderPartition (4A)',
  summary: 'operations submitted to a leader without a majority have no effect',
  description:
    'The leader and one follower are partitioned from the other three servers, and accept a hundred operations. ' +
    'The others continue. The hundred operations must not take effect while the partition lasts, and are discarded ' +
    'when it ends.',
  servers: 5,
  durationMicros: 11 * SECOND,
  bugs: ['R11', 'R21', 'F5'],
  expectedCoverage: ['fault/partition', 'raft/log-truncated'],
  write(script) {
    script.agree();
    script.rememberLeader();
    const cut = script.partition(['leader', 'leader+1'], ['leader+2', 'leader+3', 'leader+4']);
    const uncommitted = script.start(100, 1);
    script.wait(AGREEMENT_MICROS);
    script.demandNotApplied(uncommitted);
    script.agree(3, ELECTION_MICROS);
    script.end(cut);
    script.agree(5, ELECTION_MICROS);
  },
});

const rsmRestartReplay = labScenario({
  name: 'mit/4a-restart-replay',
  title: 'RestartReplay (4A)',
  summary: 'servers replay the whole log after a restart',
  description:
    'After twenty operations, all servers lose power. They replay their logs when the first new operation ' +
    'commits.',
  servers: 3,
  durationMicros: 12 * SECOND,
  bugs: ['F13'],
  expectedCoverage: ['fault/crash'],
  write(script) {
    for (let i = 0; i < 20; i += 1) script.agree(3, 200 * MILLISECOND);
    crashAllServers(script);
    script.agree(3, ELECTION_MICROS);
    script.agree();
  },
});

const rsmShutdown = labScenario({
  name: 'mit/4a-shutdown',
  title: 'Shutdown (4A)',
  summary: 'all servers crash while operations are in progress',
  description:
    'A hundred operations are submitted, and all servers lose power a moment later. Each operation takes effect at ' +
    'most once. After the restart, new operations commit.',
  servers: 3,
  durationMicros: 8 * SECOND,
  bugs: ['F13', 'F1'],
  expectedCoverage: ['fault/crash'],
  write(script) {
    script.agree();
    script.start(100);
    script.waitBetween(0, 3 * MILLISECOND);
    crashAllServers(script);
    script.agree(3, ELECTION_MICROS);
  },
});

const rsmRestartSubmit = labScenario({
  name: 'mit/4a-restart-submit',
  title: 'RestartSubmit (4A)',
  summary: 'all servers restart twice while five clients submit operations',
  description:
    'Five clients submit operations continuously, and all servers lose power twice. After each restart, operations ' +
    'commit within two seconds. Each operation takes effect once.',
  servers: 3,
  durationMicros: 9 * SECOND,
  settings: { clientCount: 5 },
  bugs: ['R1', 'F1'],
  expectedCoverage: ['fault/crash'],
  write(script) {
    for (let i = 0; i < 2; i += 1) {
      script.agree(3, ELECTION_MICROS);
      crashAllServers(script);
    }
    script.agree(3, ELECTION_MICROS);
  },
});

export const rsmSnapshot = labScenario({
  name: 'mit/4c-rsm-snapshot',
  title: 'Snapshot (4C, replicated state machine)',
  summary: 'the state machine restarts from a snapshot, and logs stay short',
  description:
    'A hundred operations run with a snapshot every ten entries. Then all servers lose power, restart from their ' +
    `snapshots and continue.${LOG_LIMIT}`,
  servers: 3,
  durationMicros: 10 * SECOND,
  settings: { raft: SMALL_SNAPSHOTS },
  maxLogEntries: MAX_LOG_ENTRIES,
  bugs: ['N7', 'N17'],
  expectedCoverage: ['fault/crash'],
  write(script) {
    script.agree();
    for (let i = 0; i < 10; i += 1) {
      script.start(10);
      script.wait(AGREEMENT_MICROS);
    }
    crashAllServers(script);
    script.agree(3, ELECTION_MICROS);
  },
});

export const lab4A = [
  rsmBasic,
  rsmConcurrent,
  rsmLeaderFailure,
  rsmLeaderPartition,
  rsmRestartReplay,
  rsmShutdown,
  rsmRestartSubmit,
];
