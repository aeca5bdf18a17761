/**
 * The generic test behind most of labs 4B and 4C. Its variants add more clients, an unreliable network, changing
 * partitions, power losses and small snapshots. Clients can reach both sides of a partition, and their history must be
 * linearizable.
 */
import { MILLISECOND, SECOND } from '@barksim/authoring';
import { MAX_LOG_ENTRIES, SMALL_SNAPSHOTS } from './lab-3d.ts';
import { ELECTION_MICROS, type LabScript } from './lab-script.ts';
import { labScenario, type LabTest } from './lab-test.ts';
import { SLOW_ELECTIONS, UNRELIABLE } from './lab-settings.ts';

export interface KeyValueTest {
  readonly name: string;
  readonly title: string;
  readonly clients: number;
  readonly servers?: 3 | 5 | 7;
  readonly unreliable?: boolean;
  readonly partitions?: boolean;
  readonly crashes?: boolean;
  readonly snapshots?: boolean;
  readonly bugs?: readonly string[];
}

const ROUNDS = 3;
const ROUND_MICROS = 1_500 * MILLISECOND;

export function keyValueScenario(test: KeyValueTest): ReturnType<typeof labScenario> {
  const { name, title, clients, servers = 5, unreliable, partitions, crashes, snapshots, bugs = [] } = test;
  const hasFaults = unreliable === true || partitions === true || crashes === true;
  const base: LabTest = {
    name,
    title,
    summary: summaryOf(test),
    description: descriptionOf(test),
    servers,
    durationMicros: 16 * SECOND,
    settings: {
      clientCount: clients,
      ...(unreliable === true ? { network: UNRELIABLE } : {}),
      raft: { ...(unreliable === true ? SLOW_ELECTIONS : {}), ...(snapshots === true ? SMALL_SNAPSHOTS : {}) },
    },
    bugs,
    expectedCoverage: [
      ...(unreliable === true ? ['network/lost'] : []),
      ...(partitions === true ? ['fault/partition'] : []),
      ...(crashes === true ? ['fault/crash'] : []),
    ],
    write(script) {
      for (let round = 0; round < ROUNDS; round += 1) {
        if (partitions === true) changePartitions(script);
        else script.wait(ROUND_MICROS);
        if (crashes === true) crashAllServers(script);
      }
      script.agree(servers, hasFaults ? 2 * ELECTION_MICROS : ELECTION_MICROS);
    },
  };
  return labScenario(snapshots === true && !hasFaults ? { ...base, maxLogEntries: MAX_LOG_ENTRIES } : base);
}

/** Repeatedly splits the servers into two random sides. Each partition lasts about as long as an election. */
function changePartitions(script: LabScript): void {
  const end = script.now + ROUND_MICROS;
  while (script.now < end) {
    const sides: [number[], number[]] = [[], []];
    for (let server = 0; server < script.servers; server += 1) sides[script.random.int(0, 1)]!.push(server);
    const cut = script.partition(...sides);
    script.waitBetween(300 * MILLISECOND, 500 * MILLISECOND);
    script.end(cut);
  }
}

function crashAllServers(script: LabScript): void {
  const down = script.crash(...Array.from({ length: script.servers }, (_, server) => server));
  script.waitBetween(50 * MILLISECOND, 300 * MILLISECOND);
  script.end(down);
}

function summaryOf({ clients, servers = 5, unreliable, partitions, crashes, snapshots }: KeyValueTest): string {
  const cluster = `${servers} servers, ${clients === 1 ? 'one client' : `${clients} clients`}`;
  const conditions = [
    ...(snapshots === true ? ['small snapshots'] : []),
    ...(unreliable === true ? ['message loss'] : []),
    ...(partitions === true ? ['changing partitions'] : []),
    ...(crashes === true ? ['power loss'] : []),
  ];
  return conditions.length === 0 ? `${cluster}, no faults` : `${cluster}: ${conditions.join(', ')}`;
}

function descriptionOf(test: KeyValueTest): string {
  const { clients, unreliable, partitions, crashes, snapshots } = test;
  const who = clients === 1 ? 'One client reads and writes' : `${clients} clients read and write`;
  const parts = [`${who} four keys in three rounds of 1.5 seconds.`];
  if (unreliable === true) parts.push('Messages take up to 27 ms, and one in ten is lost.');
  if (partitions === true)
    parts.push('A random partition divides the servers, and changes every 300 to 500 ms. Clients reach both sides.');
  if (crashes === true) parts.push('After each round all servers lose power.');
  if (snapshots === true) parts.push('Servers take a snapshot every ten entries.');
  parts.push('The history is linearizable. After the last fault, every client receives replies.');
  return parts.join(' ');
}
