/** Lab 3A: elections. */
import { MILLISECOND, SECOND } from '@barksim/authoring';
import { ELECTION_MICROS, type LabScript } from './lab-script.ts';
import { labScenario } from './lab-test.ts';

/** The lab checks for a leader after half a second. */
const FIRST_CHECK_MICROS = 500 * MILLISECOND;

const initialElection = labScenario({
  name: 'mit/3a-initial-election',
  title: 'InitialElection (3A)',
  summary: 'three servers elect a leader and keep it',
  description:
    'Within one second, all servers follow one leader. It stays leader, because nothing fails. Budget: at most 30 ' +
    'requests for the election, including the heartbeats in the first half second.',
  servers: 3,
  durationMicros: 5 * SECOND,
  expectedCoverage: ['raft/follower-to-candidate', 'raft/candidate-to-leader'],
  write(script) {
    limitElectionRequests(script);
    script.wait(SECOND);
    script.demandLeader(3);
  },
});

export function limitElectionRequests(script: LabScript): void {
  script.budget('requests-of-first-election', 'requests', 0, { atLeast: 1, atMost: 30 }, FIRST_CHECK_MICROS);
}

const reElection = labScenario({
  name: 'mit/3a-re-election',
  title: 'ReElection (3A)',
  summary: 'as servers are disconnected, there is a leader only while a majority is connected',
  description:
    'The leader is disconnected, and the others elect a new one. The old leader returns as a follower. Then two ' +
    'servers are disconnected, so that no server may lead a majority. One returns, and there is a leader again. ' +
    'Finally all three follow one leader.',
  servers: 3,
  durationMicros: 15 * SECOND,
  bugs: ['R25'],
  expectedCoverage: ['fault/isolation', 'raft/leader-to-follower'],
  write(script) {
    script.demandLeader(3);
    const first = script.disconnect('leader');
    script.wait(ELECTION_MICROS);
    script.demandLeader(2);
    script.end(first);
    script.wait(SECOND);
    script.demandLeader(3);
    const leader = script.disconnect('leader');
    const other = script.disconnect('leader+1');
    script.wait(ELECTION_MICROS);
    script.demandNoLeader();
    script.end(other);
    script.wait(ELECTION_MICROS);
    script.demandLeader(2);
    script.end(leader);
    script.wait(ELECTION_MICROS);
    script.demandLeader(3);
  },
});

const ITERATIONS = 10;

const manyElections = labScenario({
  name: 'mit/3a-many-elections',
  title: 'ManyElections (3A)',
  summary: 'three of seven servers are repeatedly disconnected, and the other four always have a leader',
  description:
    'In each of ten rounds, three random servers are disconnected and then reconnected. The other four keep their ' +
    'leader or elect a new one within two seconds.',
  servers: 7,
  durationMicros: 26 * SECOND,
  bugs: ['E9', 'R25', 'R35'],
  expectedCoverage: ['fault/isolation', 'raft/leader-to-follower'],
  write(script) {
    script.demandLeader(7);
    for (let i = 0; i < ITERATIONS; i += 1) {
      const cut = script.disconnect(...drawServers(script, 3));
      script.wait(ELECTION_MICROS);
      script.demandLeader(4);
      script.end(cut);
    }
    script.wait(ELECTION_MICROS);
    script.demandLeader(7);
  },
});

function drawServers(script: LabScript, count: number): number[] {
  const servers = Array.from({ length: script.servers }, (_, server) => server);
  while (servers.length > count) servers.splice(script.random.int(0, servers.length - 1), 1);
  return servers;
}

export const lab3A = [initialElection, reElection, manyElections];
