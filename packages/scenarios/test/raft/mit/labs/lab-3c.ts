/** Lab 3C: persistence, and an unreliable network. */
import { MICROSECOND, MILLISECOND, SECOND } from '@barksim/authoring';
import { QUIET_LINK, type NetworkOptions } from '@barksim/authoring/protocols';
import { ELECTION_MICROS, AGREEMENT_MICROS, type LabScript, type ActiveFault } from './lab-script.ts';
import { labScenario } from './lab-test.ts';
import { LONG_REORDERING, SLOW_ELECTIONS, UNRELIABLE } from './lab-settings.ts';

const persist1 = labScenario({
  name: 'mit/3c-persist-1',
  title: 'Persist1 (3C)',
  summary: 'all servers restart, then the leader, then a follower: nothing is lost',
  description:
    'All three servers lose power, then the leader twice, then a follower. During the last two outages, the other ' +
    'servers commit a command. After each restart, all running servers agree within two seconds.',
  servers: 3,
  durationMicros: 22 * SECOND,
  bugs: ['E3', 'F1', 'F3', 'F13'],
  expectedCoverage: ['fault/crash'],
  write(script) {
    script.agree();
    restart(script, 0, 1, 2);
    script.agree(3, ELECTION_MICROS);
    restart(script, 'leader');
    script.agree(3, ELECTION_MICROS);
    const leader = script.crash('leader');
    script.agree(2, ELECTION_MICROS);
    script.end(leader);
    script.agree(3, ELECTION_MICROS);
    const follower = script.crash('leader+1');
    script.agree(2, ELECTION_MICROS);
    script.end(follower);
    script.agree(3, ELECTION_MICROS);
  },
});

function restart(script: LabScript, ...nodes: (number | string)[]): void {
  const down = script.crash(...nodes);
  script.waitBetween(10 * MILLISECOND, 200 * MILLISECOND);
  script.end(down);
}

const ROUNDS = 3;

const persist2 = labScenario({
  name: 'mit/3c-persist-2',
  title: 'Persist2 (3C)',
  summary: 'servers crash in turn, so that consecutive majorities share only one server',
  description:
    'In each of three rounds, two of five servers lose power while the others commit a command. Then the others ' +
    'lose power too. The first two restart along with one of the others and must learn the command from it.',
  servers: 5,
  durationMicros: 36 * SECOND,
  bugs: ['R1', 'F1', 'F13'],
  expectedCoverage: ['fault/crash'],
  write(script) {
    for (let round = 1; round <= ROUNDS; round += 1) {
      script.agree(5, ELECTION_MICROS);
      script.rememberLeader();
      const leader = `remembered-${round}`;
      const two = script.crash(`${leader}+1`, `${leader}+2`);
      script.agree(3, ELECTION_MICROS);
      const others = script.crash(leader, `${leader}+4`);
      const shared = script.crash(`${leader}+3`);
      script.wait(200 * MILLISECOND);
      script.end(two);
      script.wait(SECOND);
      script.end(shared);
      script.agree(3, ELECTION_MICROS);
      script.end(others);
    }
    script.agree(5, ELECTION_MICROS);
  },
});

const persist3 = labScenario({
  name: 'mit/3c-persist-3',
  title: 'Persist3 (3C)',
  summary: 'a majority commits and crashes; a follower that was disconnected learns the command from the old leader',
  description:
    'A follower is disconnected. The leader and the other follower commit a command and lose power. The first ' +
    'follower is reconnected and the old leader restarts: these two must agree. Then the third server restarts.',
  servers: 3,
  durationMicros: 14 * SECOND,
  bugs: ['R1', 'F1', 'F13'],
  expectedCoverage: ['fault/crash', 'fault/isolation'],
  write(script) {
    script.agree();
    script.rememberLeader();
    const disconnected = script.disconnect('remembered-1+2');
    script.agree(2);
    const leader = script.crash('remembered-1');
    const follower = script.crash('remembered-1+1');
    script.end(disconnected);
    script.waitBetween(100 * MILLISECOND, SECOND);
    script.end(leader);
    script.agree(2, ELECTION_MICROS);
    script.end(follower);
    script.agree(3, ELECTION_MICROS);
  },
});

const FIGURE_8_MICROS = 10 * SECOND;
/** Messages take about as long as a leader survives, so its last entries reach only some followers. */
const SLOW_LINKS: NetworkOptions = {
  defaults: { ...QUIET_LINK, delay: { kind: 'uniform', minMicros: 200 * MICROSECOND, maxMicros: 15 * MILLISECOND } },
};

/** Sends commands to the leader and then makes it fail, usually within 13 ms. At most two servers stay down. */
function failLeaders(script: LabScript, fail: (target: string) => readonly ActiveFault[]): void {
  const end = script.now + FIGURE_8_MICROS;
  const failed: (readonly ActiveFault[])[] = [];
  while (script.now < end) {
    script.start(1, 'everyone');
    if (script.random.chance(200_000)) script.waitBetween(0, 500 * MILLISECOND);
    else script.waitBetween(0, 13 * MILLISECOND);
    if (script.random.chance(700_000)) failed.push(fail('leader'));
    script.waitBetween(50 * MILLISECOND, 400 * MILLISECOND);
    if (failed.length > 2) script.end(...failed.shift()!);
  }
  for (const faults of failed) script.end(...faults);
}

const figure8 = labScenario({
  name: 'mit/3c-figure-8',
  title: 'Figure8 (3C)',
  summary: 'leaders crash right after they accept a command, as in figure 8 of the Raft paper',
  description:
    'For ten seconds, commands are sent to the leader of five servers, which then loses power, usually before a ' +
    'majority has the command. Entries from earlier terms remain on some servers and are replicated later. Leaders ' +
    'must not commit them by counting replicas (§5.4.2). Finally all five servers agree.',
  servers: 5,
  durationMicros: 18 * SECOND,
  settings: { network: SLOW_LINKS, raft: { maxEntriesPerMessage: 1, maxInflightEntries: 8 } },
  bugs: ['R1', 'E3', 'F1', 'F13'],
  expectedCoverage: ['fault/crash', 'raft/log-truncated'],
  write(script) {
    // Disconnect the leader first to drop its in-flight messages, as the lab does.
    failLeaders(script, (leader) => [script.disconnect(leader), script.crash(leader)]);
    script.agree(5, ELECTION_MICROS);
  },
});

const unreliableAgree = labScenario({
  name: 'mit/3c-unreliable-agree',
  title: 'UnreliableAgree (3C)',
  summary: 'commands from many clients commit although one message in ten is lost',
  description:
    'Four clients and the tester send commands to five servers. Messages take up to 27 ms, and one in ten is lost. ' +
    'Each tester command commits within two seconds. Finally all five servers agree.',
  servers: 5,
  durationMicros: 18 * SECOND,
  settings: { clientCount: 4, network: UNRELIABLE, raft: SLOW_ELECTIONS },
  expectedCoverage: ['network/lost'],
  write(script) {
    script.wait(SECOND);
    for (let i = 0; i < 4; i += 1) script.agree(3, ELECTION_MICROS);
    script.agree(5, 2 * ELECTION_MICROS);
  },
});

const figure8Unreliable = labScenario({
  name: 'mit/3c-figure-8-unreliable',
  title: 'Figure8Unreliable (3C)',
  summary: 'like Figure8, but leaders are disconnected, and messages are lost, delayed and reordered',
  description:
    'Leaders are disconnected instead of crashing. Messages are lost, late and far out of order, so that requests ' +
    'and replies arrive in later terms. Finally all servers are connected, and agree within six seconds.',
  servers: 5,
  durationMicros: 22 * SECOND,
  settings: { network: LONG_REORDERING, raft: { ...SLOW_ELECTIONS, maxEntriesPerMessage: 1, maxInflightEntries: 8 } },
  bugs: ['R1', 'R5'],
  expectedCoverage: ['fault/isolation', 'network/lost', 'network/reordered'],
  write(script) {
    failLeaders(script, (leader) => [script.disconnect(leader)]);
    script.agree(5, 3 * ELECTION_MICROS);
  },
});

const CHURN_ITERATIONS = 20;

/** Disconnects, crashes and restores random servers. */
function churn(script: LabScript, lastAgreementMicros: number): void {
  const faults: (ActiveFault | undefined)[] = Array.from({ length: script.servers }, () => undefined);
  for (let i = 0; i < CHURN_ITERATIONS; i += 1) {
    const server = script.random.int(0, script.servers - 1);
    const fault = faults[server];
    if (fault !== undefined) {
      script.end(fault);
      faults[server] = undefined;
    } else if (faults.filter((known) => known !== undefined).length < 3) {
      faults[server] = script.random.chance(500_000) ? script.crash(server) : script.disconnect(server);
    }
    // Shorter than most elections, as in the lab.
    script.wait(350 * MILLISECOND);
  }
  script.wait(AGREEMENT_MICROS);
  script.end(...faults.filter((fault) => fault !== undefined));
  script.agree(5, lastAgreementMicros);
}

const CHURNING_CLIENTS = { clientCount: 3, client: { giveUpAfterTries: 3 } } as const;

const reliableChurn = labScenario({
  name: 'mit/3c-reliable-churn',
  title: 'ReliableChurn (3C)',
  summary: 'clients send commands while servers disconnect, crash and return at random',
  description:
    'Three clients send commands continuously, and give up when no server replies. Random servers are disconnected ' +
    'or lose power, up to three of five at a time. Finally all five servers agree, and no acknowledged command is ' +
    'lost.',
  servers: 5,
  durationMicros: 16 * SECOND,
  settings: CHURNING_CLIENTS,
  bugs: ['F1', 'F13'],
  expectedCoverage: ['fault/crash', 'fault/isolation'],
  write: (script) => churn(script, 2 * ELECTION_MICROS),
});

const unreliableChurn = labScenario({
  name: 'mit/3c-unreliable-churn',
  title: 'UnreliableChurn (3C)',
  summary: 'like ReliableChurn, with one message in ten lost',
  description: 'Like ReliableChurn, but messages take up to 27 ms, and one in ten is lost.',
  servers: 5,
  durationMicros: 20 * SECOND,
  settings: { ...CHURNING_CLIENTS, network: UNRELIABLE, raft: SLOW_ELECTIONS },
  bugs: ['F1', 'F13'],
  expectedCoverage: ['fault/crash', 'fault/isolation', 'network/lost'],
  write: (script) => churn(script, 3 * ELECTION_MICROS),
});

export const lab3C = [
  persist1,
  persist2,
  persist3,
  figure8,
  unreliableAgree,
  figure8Unreliable,
  reliableChurn,
  unreliableChurn,
];
