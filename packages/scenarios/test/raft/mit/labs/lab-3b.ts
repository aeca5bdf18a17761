/** Lab 3B: the log. */
import { MILLISECOND, SECOND } from '@barksim/authoring';
import { QUIET_LINK, type NetworkOptions } from '@barksim/authoring/protocols';
import { limitElectionRequests } from './lab-3a.ts';
import { ELECTION_MICROS, AGREEMENT_MICROS } from './lab-script.ts';
import { labScenario } from './lab-test.ts';

/**
 * An in-order network for tests with a message budget. Our leader pipelines entries, so reordered messages are rejected
 * and resent. That would exceed the budgets, which assume that servers wait for each reply.
 */
const IN_ORDER: NetworkOptions = { defaults: { ...QUIET_LINK, fifo: true } };

const basicAgree = labScenario({
  name: 'mit/3b-basic-agree',
  title: 'BasicAgree (3B)',
  summary: 'three commands, each applied by all servers and stored in one log entry',
  description:
    'Three servers apply each of three commands within 250 ms. The log contains only these commands and the ' +
    "leader's initial no-op.",
  servers: 3,
  durationMicros: 5 * SECOND,
  write(script) {
    for (let i = 0; i < 3; i += 1) script.agree();
    script.demandCommitted(1 + 3);
  },
});

const rpcBytes = labScenario({
  name: 'mit/3b-rpc-bytes',
  title: 'RPCBytes (3B)',
  summary: 'a leader sends each command to each follower once',
  description:
    'Budget: ten sequential commands are sent once to each of two followers, for 20 copies in total. The lab ' +
    'counts the bytes in large commands instead, and allows twice as much: 3 x 10 x 5,000 + 50,000. Messages ' +
    'between servers arrive in order.',
  servers: 3,
  settings: { network: IN_ORDER },
  durationMicros: 7 * SECOND,
  write(script) {
    script.agree();
    const from = script.now;
    for (let i = 0; i < 10; i += 1) script.agree();
    script.budget('copies-of-ten-commands', 'entries', from, { atLeast: 20, atMost: 20 });
  },
});

const followerFailure = labScenario({
  name: 'mit/3b-follower-failure',
  title: 'FollowerFailure (3B)',
  summary: 'commands commit with one of two followers disconnected, but not with both',
  description:
    'One of two followers is disconnected, and commands still commit. Then the other one is disconnected too, and ' +
    'no command may commit for two seconds.',
  servers: 3,
  durationMicros: 10 * SECOND,
  bugs: ['R3'],
  expectedCoverage: ['fault/isolation'],
  write(script) {
    script.agree();
    const first = script.disconnect('leader+1');
    script.agree(2);
    script.wait(SECOND);
    script.agree(2);
    const second = script.disconnect('leader+2');
    const uncommitted = script.start(1);
    script.wait(2 * SECOND);
    script.demandNotApplied(uncommitted);
    script.end(first, second);
    script.agree(3, ELECTION_MICROS);
  },
});

const leaderFailure = labScenario({
  name: 'mit/3b-leader-failure',
  title: 'LeaderFailure (3B)',
  summary: 'commands commit after the first leader is disconnected, but not after the second one is too',
  description:
    'The leader is disconnected, and the other two servers commit commands with a new leader. Then the new leader ' +
    'is disconnected too. A command is sent to every server, and none may apply it for two seconds.',
  servers: 3,
  durationMicros: 14 * SECOND,
  bugs: ['R5', 'R11', 'R21'],
  expectedCoverage: ['fault/isolation', 'raft/leader-to-follower'],
  write(script) {
    script.agree();
    const first = script.disconnect('leader');
    script.agree(2, ELECTION_MICROS);
    script.wait(SECOND);
    script.agree(2);
    const second = script.disconnect('leader');
    const uncommitted = script.start(1, 'everyone');
    script.wait(2 * SECOND);
    script.demandNotApplied(uncommitted);
    script.end(first, second);
    script.agree(3, ELECTION_MICROS);
  },
});

const failAgree = labScenario({
  name: 'mit/3b-fail-agree',
  title: 'FailAgree (3B)',
  summary: 'a follower catches up after being disconnected',
  description:
    'A follower is disconnected while four commands commit. After it returns, all three servers apply a new ' +
    'command within two seconds.',
  servers: 3,
  durationMicros: 11 * SECOND,
  bugs: ['E9', 'R3'],
  expectedCoverage: ['fault/isolation'],
  write(script) {
    script.agree();
    const disconnected = script.disconnect('leader+1');
    script.agree(2);
    script.agree(2);
    script.wait(SECOND);
    script.agree(2);
    script.agree(2);
    script.end(disconnected);
    script.agree(3, ELECTION_MICROS);
    script.wait(SECOND);
    script.agree();
  },
});

const failNoAgree = labScenario({
  name: 'mit/3b-fail-no-agree',
  title: 'FailNoAgree (3B)',
  summary: 'nothing commits while three of five servers are disconnected',
  description:
    'Three of four followers are disconnected. A command is sent to the leader, and no server may apply it for two ' +
    'seconds. After the followers return, all five servers apply a new command within two seconds.',
  servers: 5,
  durationMicros: 10 * SECOND,
  bugs: ['F3'],
  expectedCoverage: ['fault/isolation'],
  write(script) {
    script.agree();
    const disconnected = script.disconnect('leader+1', 'leader+2', 'leader+3');
    const uncommitted = script.start(1);
    script.wait(2 * SECOND);
    script.demandNotApplied(uncommitted);
    script.end(disconnected);
    script.agree(5, ELECTION_MICROS);
    script.wait(SECOND);
    script.agree();
  },
});

const concurrentStarts = labScenario({
  name: 'mit/3b-concurrent-starts',
  title: 'ConcurrentStarts (3B)',
  summary: 'five concurrent commands each commit exactly once',
  description:
    'Five commands are sent to the leader at the same time. All servers apply them within 250 ms, and the log ' +
    'contains each command once.',
  servers: 3,
  durationMicros: 5 * SECOND,
  bugs: ['R5', 'R13'],
  write(script) {
    script.agree();
    const last = script.start(5);
    script.wait(AGREEMENT_MICROS);
    script.demandApplied(last, 3);
    script.demandCommitted(1 + 1 + 5);
  },
});

const rejoin = labScenario({
  name: 'mit/3b-rejoin',
  title: 'Rejoin (3B)',
  summary: 'a disconnected leader discards its uncommitted commands when it returns',
  description:
    'The leader is disconnected and accepts three commands. The others commit a command with a new leader, which ' +
    'is disconnected when the old leader returns. The uncommitted commands must be overwritten. Finally all three ' +
    'servers agree.',
  servers: 3,
  durationMicros: 14 * SECOND,
  bugs: ['R5', 'R11', 'R21', 'F5'],
  expectedCoverage: ['fault/isolation', 'raft/log-truncated'],
  write(script) {
    script.agree();
    script.rememberLeader();
    const first = script.disconnect('leader');
    script.start(3, 1);
    script.agree(2, ELECTION_MICROS);
    const second = script.disconnect('leader');
    script.end(first);
    script.agree(2, ELECTION_MICROS);
    script.end(second);
    script.agree(3, ELECTION_MICROS);
  },
});

const MANY = 50;
/**
 * Each follower may reject AppendEntries once per diverging term, of which there are three, and once because its log is
 * short. The first leader has two followers, and the next one has four.
 */
const MAX_BACKUP_REFUSALS = (2 + 4) * (3 + 1);

const backup = labScenario({
  name: 'mit/3b-backup',
  title: 'Backup (3B)',
  summary: "leaders quickly find where a follower's log diverges",
  description:
    'Three groups of servers accept 50 commands each. The first leader and one follower cannot commit theirs. The ' +
    'other three servers commit theirs. Then two of them accept 50 more that they cannot commit, while the third ' +
    'one is reconnected with the first two. Finally all five servers agree within two seconds. Budget: at most 24 ' +
    'rejected AppendEntries, which is one per leader, follower and diverging term, and one for a short log. ' +
    'Naive backtracking would need one rejection per entry. The lab only limits the time. Messages between servers ' +
    'arrive in order.',
  servers: 5,
  settings: { network: IN_ORDER },
  durationMicros: 20 * SECOND,
  bugs: ['R5', 'R11', 'R21', 'F5'],
  expectedCoverage: ['fault/isolation', 'raft/log-truncated', 'raft/fast-backtrack'],
  write(script) {
    script.agree();
    script.rememberLeader();
    const others = script.disconnect('remembered-1+2', 'remembered-1+3', 'remembered-1+4');
    script.start(MANY, 1);
    script.wait(AGREEMENT_MICROS);
    const firstTwo = script.disconnect('remembered-1', 'remembered-1+1');
    script.end(others);
    script.agree(3, ELECTION_MICROS);
    script.rememberLeader();
    const committed = script.start(MANY, 2);
    script.wait(AGREEMENT_MICROS);
    script.demandApplied(committed, 3);
    // Without one of the three servers, the other two cannot commit.
    const third = script.disconnect('best-follower');
    script.start(MANY, 2);
    script.wait(AGREEMENT_MICROS);
    const lastTwo = script.disconnect('remembered-2', 'best-follower');
    const from = script.now;
    script.end(firstTwo, third);
    script.agree(3, ELECTION_MICROS);
    const more = script.start(MANY);
    script.wait(AGREEMENT_MICROS);
    script.demandApplied(more, 3);
    script.end(lastTwo);
    script.agree(5, ELECTION_MICROS);
    script.budget('refusals-while-backing-up', 'refusals', from, { atMost: MAX_BACKUP_REFUSALS });
  },
});

const COUNTED = 10;
const SERVERS = 3;

const count = labScenario({
  name: 'mit/3b-count',
  title: 'Count (3B)',
  summary: 'elections, commands and idle time stay within their request budgets',
  description:
    'Budgets, in requests between servers: at most 30 for the first election, in the first half second; at most ' +
    '(10 + 1 + 3) x 3 = 42 for ten concurrent commands, until all are committed; at most 3 x 20 = 60 in an idle ' +
    'second. Messages between servers arrive in order.',
  servers: SERVERS,
  settings: { network: IN_ORDER },
  durationMicros: 6 * SECOND,
  write(script) {
    limitElectionRequests(script);
    script.agree();
    const from = script.now;
    const last = script.start(COUNTED);
    script.wait(50 * MILLISECOND);
    script.budget('requests-of-ten-commands', 'requests', from, {
      atLeast: SERVERS - 1,
      atMost: (COUNTED + 1 + 3) * 3,
    });
    script.wait(AGREEMENT_MICROS);
    script.demandApplied(last, SERVERS);
    const idle = script.now;
    script.wait(SECOND);
    script.budget('requests-of-an-idle-second', 'requests', idle, { atLeast: SERVERS - 1, atMost: 3 * 20 });
  },
});

export const lab3B = [
  basicAgree,
  rpcBytes,
  followerFailure,
  leaderFailure,
  failAgree,
  failNoAgree,
  concurrentStarts,
  rejoin,
  backup,
  count,
];
