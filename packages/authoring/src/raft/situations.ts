/** Fault combinations that are known to expose Raft bugs. None of them depends on an implementation's message types. */
import {
  MILLISECOND,
  shuffled,
  type Fault,
  type FaultWindow,
  type Micros,
  type RandomStream,
  type Target,
} from '@barksim/sim-core';
import type { KitCluster } from '../checks/kit.ts';
import { guessTimeout } from '../random-faults/draw-triggers.ts';
import { drawSeries } from '../random-faults/series.ts';
import type { Situation } from '../random-faults/situations.ts';

interface Drawing extends KitCluster {
  readonly random: RandomStream;
  /** About one election timeout. */
  readonly timeoutMicros: Micros;
}

interface RaftSituation extends Omit<Situation<KitCluster>, 'draw'> {
  /** Whether these faults crash nodes. If so, they aren't used on nodes without a disk. */
  readonly restarts: boolean;
  readonly draw: (drawing: Drawing) => Fault[];
}

const hasProcesses = (cluster: KitCluster): boolean => cluster.hasProcesses;

const SITUATIONS: readonly RaftSituation[] = [
  { name: 'isolated-leader', ppm: 800_000, most: 4, restarts: false, draw: drawIsolatedLeader },
  { name: 'deaf-leader', ppm: 400_000, most: 2, restarts: false, draw: drawDeafLeader },
  { name: 'old-messages', ppm: 120_000, most: 1, restarts: false, isAlone: true, draw: drawOldMessages },
  { name: 'idle-and-lossy', ppm: 200_000, most: 1, restarts: false, draw: drawIdleAndLossy },
  { name: 'slow-elections', ppm: 300_000, most: 1, restarts: false, draw: drawSlowElections },
  { name: 'quick-restarts', ppm: 500_000, most: 3, restarts: true, draw: drawQuickRestarts },
  { name: 'repeated-votes', ppm: 500_000, most: 3, restarts: false, draw: drawRepeatedVotes },
  { name: 'late-requests', ppm: 300_000, most: 1, restarts: true, draw: drawLateRequests },
  { name: 'unheard-follower', ppm: 300_000, most: 1, restarts: true, draw: drawUnheardFollower },
  { name: 'slow-follower', ppm: 500_000, most: 3, restarts: true, draw: drawSlowFollower },
  { name: 'crash-in-catch-up', ppm: 200_000, most: 1, restarts: true, draw: drawCrashInCatchUp },
  { name: 'slow-disk', ppm: 400_000, most: 2, restarts: true, suits: hasProcesses, draw: drawSlowDisk },
  { name: 'overlapping-syncs', ppm: 500_000, most: 3, restarts: false, suits: hasProcesses, draw: drawOverlaps },
  { name: 'torn-files', ppm: 400_000, most: 2, restarts: true, suits: hasProcesses, draw: drawTornFiles },
  {
    name: 'lost-minority',
    ppm: 100_000,
    most: 1,
    restarts: true,
    isAlone: true,
    suits: ({ servers, mayLoseServers }) => mayLoseServers && servers.length >= 3,
    draw: drawLostMinority,
  },
];

/**
 * Returns `raftKit`'s scripted fault combinations, for use in a custom `faults.draw`. Fault durations are scaled
 * to `electionMicros`, the election timeout.
 *
 * @example
 * import { SECOND } from 'barksim';
 * import { pickSituations, type RandomStreams } from 'barksim/protocols';
 * import { raftSituations } from 'barksim/raft';
 *
 * const situations = raftSituations({ servers: [0, 1, 2], clients: [3], endMicros: 30 * SECOND }, SECOND);
 * const draw = (streams: RandomStreams) => pickSituations(streams, situations, undefined).flat();
 */
export function raftSituations(
  cluster: Pick<KitCluster, 'servers' | 'clients' | 'endMicros'>,
  electionMicros: Micros,
): Situation<unknown>[] {
  return listSituations({ ...cluster, hasProcesses: false, mayLoseServers: false, timeouts: [] }, electionMicros, true);
}

/** Returns the scripted fault combinations for a cluster. `electionMicros` defaults to a guess from its timeouts. */
export function listSituations(
  cluster: KitCluster,
  electionMicros: Micros | undefined,
  mayRestart: boolean,
): Situation<unknown>[] {
  if (cluster.servers.length < 2) return [];
  const timeoutMicros = electionTimeoutOf(cluster, electionMicros);
  return SITUATIONS.filter(({ restarts }) => mayRestart || !restarts).map((situation) => ({
    ...situation,
    name: `raft/${situation.name}`,
    suits: () => situation.suits?.(cluster) ?? true,
    draw: (random: RandomStream) => situation.draw({ ...cluster, random, timeoutMicros }),
  }));
}

/** Returns the election timeout that fault durations are scaled to. */
export function electionTimeoutOf(
  { timeouts, endMicros }: Pick<KitCluster, 'timeouts' | 'endMicros'>,
  electionMicros: Micros | undefined,
): Micros {
  const given = Math.min(electionMicros ?? guessTimeout(timeouts, endMicros), Math.floor(endMicros / 4));
  // Some situations add a fault per timeout, so a tiny timeout would create too many.
  return Math.max(given, MILLISECOND);
}

/** Returns a window of `least` to `most` election timeouts, after the first election. */
function drawWindow({ random, timeoutMicros, endMicros }: Drawing, least: number, most: number) {
  const at = random.int(timeoutMicros, endMicros - timeoutMicros);
  return { at, until: Math.min(at + random.int(least * timeoutMicros, most * timeoutMicros), endMicros) };
}

/** Caps a delay, so that delayed messages don't block an ordered link long after the faults have ended. */
function limitDelay({ endMicros }: Drawing, delayMicros: Micros, until: Micros): Micros {
  return Math.min(delayMicros, endMicros - until + Math.floor(endMicros / 8));
}

/** Cuts the leader off from its followers but not from clients, so it can't commit and may serve stale reads. */
function drawIsolatedLeader(drawing: Drawing): Fault[] {
  return [{ kind: 'partition', groups: [['leader'], drawing.servers], ...drawWindow(drawing, 1, 6) }];
}

/** The leader's messages reach the followers, but their replies are lost. */
function drawDeafLeader(drawing: Drawing): Fault[] {
  return [{ kind: 'one-way-partition', from: drawing.servers, to: ['leader'], ...drawWindow(drawing, 1, 6) }];
}

/** The followers elect a new leader, but the old one doesn't find out, because it only receives replayed messages. */
function drawOldMessages(drawing: Drawing): Fault[] {
  const { random, servers, timeoutMicros, endMicros } = drawing;
  const length = Math.min(random.int(4, 8) * timeoutMicros, Math.floor(endMicros / 2));
  const at = random.int(length, endMicros - length);
  const until = at + length;
  const inOrder = { ppm: 1_000_000, afterMicros: length };
  const shuffled = { ppm: 700_000, afterMicros: Math.floor(length / 2), spreadMicros: length };
  return [
    {
      kind: 'duplication',
      ...random.pick([inOrder, shuffled]),
      from: servers,
      to: servers,
      at: at - length,
      until: at,
    },
    // A partition would drop the replayed messages too, so delay the new ones instead.
    { kind: 'slow-link', extraMicros: length, from: servers, to: ['leader'], at, until },
    { kind: 'one-way-partition', from: ['leader'], to: servers, at, until },
  ];
}

/** Pauses the clients and drops most messages, so that elections keep failing while no new entries are appended. */
function drawIdleAndLossy(drawing: Drawing): Fault[] {
  const { random, servers, clients, timeoutMicros } = drawing;
  const { at, until } = drawWindow(drawing, 6, 16);
  const loss: Fault = { kind: 'loss', ppm: random.pick([500_000, 700_000]), from: servers, to: servers, at, until };
  return clients.length === 0 ? [loss] : [{ kind: 'pause', nodes: clients, at: at - timeoutMicros, until }, loss];
}

/** Slows all server links, so that votes and acks arrive in a later term than the one they were sent in. */
function drawSlowElections(drawing: Drawing): Fault[] {
  const { random, servers, timeoutMicros } = drawing;
  const window = drawWindow(drawing, 6, 12);
  const drawDelay = (): Micros => limitDelay(drawing, random.int(timeoutMicros >> 1, 2 * timeoutMicros), window.until);
  return slowEachServer(servers, drawDelay, window);
}

function slowEachServer(servers: readonly Target[], drawDelay: () => Micros, window: FaultWindow): Fault[] {
  return servers.map((from) => ({ kind: 'slow-link', extraMicros: drawDelay(), from: [from], to: servers, ...window }));
}

/** The leader crashes. During the election, nodes crash and restart before the others notice. */
function drawQuickRestarts(drawing: Drawing): Fault[] {
  const { random, servers, timeoutMicros } = drawing;
  const { at, until } = drawWindow(drawing, 2, 4);
  const gap = [timeoutMicros >> 3, timeoutMicros] as const;
  return drawSeries(random, { first: at, length: 1, gap, endMicros: until - 1 }, (window) => {
    const node = window.at === at ? 'leader' : random.pick(['leader', 'best-follower', ...servers]);
    return [{ kind: 'crash', nodes: [node], ...window }];
  });
}

/** The leader is cut off, and the election is slow enough for duplicate requests and votes to arrive during it. */
function drawRepeatedVotes(drawing: Drawing): Fault[] {
  const { random, servers, timeoutMicros } = drawing;
  const window = drawWindow(drawing, 4, 8);
  return [
    { kind: 'partition', groups: [['leader'], servers], ...window },
    { kind: 'duplication', ppm: 800_000, spreadMicros: timeoutMicros >> 3, from: servers, to: servers, ...window },
    ...slowEachServer(servers, () => random.int(1, timeoutMicros >> 2), window),
  ];
}

/** A client falls silent, and all servers restart. Then copies of its requests arrive, which must have no effect. */
function drawLateRequests(drawing: Drawing): Fault[] {
  const { random, servers, clients, timeoutMicros } = drawing;
  if (clients.length === 0) return [];
  const from = [random.pick(clients)];
  const { at, until } = drawWindow(drawing, 12, 16);
  const restartAt = (at + until) >> 1;
  const copies = { afterMicros: until - at, spreadMicros: 0, at: Math.max(at - 4 * timeoutMicros, 0), until: at };
  return [
    { kind: 'duplication', ppm: 1_000_000, from, ...copies },
    { kind: 'pause', nodes: from, at, until },
    { kind: 'crash', nodes: servers, at: restartAt, until: restartAt + 1 },
  ];
}

/** A follower restarts while its acks are being lost, so it is sent entries and snapshots that it already has. */
function drawUnheardFollower(drawing: Drawing): Fault[] {
  const { random, servers, timeoutMicros } = drawing;
  const nodes = [random.pick(servers)];
  const { at, until } = drawWindow(drawing, 6, 16);
  const gap = [timeoutMicros, 3 * timeoutMicros] as const;
  const times = { first: at + timeoutMicros, length: 1, gap, overlaps: true, endMicros: until - 1 };
  const crashes = drawSeries(random, times, (window) => [{ kind: 'crash', nodes, ...window }]);
  return [{ kind: 'one-way-partition', from: nodes, to: servers, at, until }, ...crashes];
}

/** A follower misses entries, and the leader restarts. That follower's replies reach the next leader very late. */
function drawSlowFollower(drawing: Drawing): Fault[] {
  const { random, servers, timeoutMicros } = drawing;
  const nodes = [random.pick(servers)];
  const { at, until } = drawWindow(drawing, 6, 10);
  const extraMicros = limitDelay(drawing, random.int(2, 4) * timeoutMicros, until);
  const crashAt = at + (timeoutMicros >> 1);
  return [
    { kind: 'slow-link', extraMicros, from: nodes, to: servers, at, until },
    { kind: 'one-way-partition', from: servers, to: nodes, at, until: crashAt },
    { kind: 'crash', nodes: ['leader'], at: crashAt, until: crashAt + 1 },
  ];
}

/** Syncs are slow, and the power fails while some are in progress. */
function drawSlowDisk(drawing: Drawing): Fault[] {
  const { random, servers, timeoutMicros } = drawing;
  const { at, until } = drawWindow(drawing, 3, 8);
  const nodes = random.pick<readonly Target[]>([servers, ['leader'], [random.pick(servers)]]);
  const crashAt = random.int((at + until) >> 1, until - 1);
  return [
    { kind: 'slow-disk', nodes, extraMicros: random.int(timeoutMicros >> 4, timeoutMicros), at, until },
    { kind: 'crash', nodes, at: crashAt, until: crashAt + 1 },
  ];
}

/** Slows all disks and briefly cuts off the leader, so that competing requests reach nodes in mid-sync. */
function drawOverlaps(drawing: Drawing): Fault[] {
  const { random, servers, timeoutMicros } = drawing;
  const { at, until } = drawWindow(drawing, 4, 10);
  const cut = { at, until: Math.min(at + random.int(timeoutMicros, 3 * timeoutMicros), until) };
  const slow = servers.map((server): Fault => {
    const extraMicros = random.int(timeoutMicros >> 5, timeoutMicros >> 1);
    return { kind: 'slow-disk', nodes: [server], extraMicros, at, until };
  });
  return [{ kind: 'partition', groups: [['leader'], servers], ...cut }, ...slow];
}

/**
 * The leader is cut off. The power fails during the election, or while the old leader is repairing its log afterward.
 * Slow syncs leave files half written at that moment.
 */
function drawTornFiles(drawing: Drawing): Fault[] {
  const { random, servers: nodes, timeoutMicros } = drawing;
  const { at, until } = drawWindow(drawing, 3, 6);
  const healsAt = Math.max(until - timeoutMicros, (at + until) >> 1);
  const slow = random.pick([
    { at, until: healsAt },
    { at: healsAt, until },
  ]);
  const crashAt = random.int(slow.at, slow.until - 1);
  return [
    { kind: 'partition', groups: [['leader'], nodes], at, until: healsAt },
    { kind: 'slow-disk', nodes, extraMicros: random.int(timeoutMicros >> 4, timeoutMicros >> 2), ...slow },
    { kind: 'crash', nodes, at: crashAt, until: crashAt + 1 },
  ];
}

/** A node falls behind. When it returns, a minority of its peers fails permanently, and the survivors must recover. */
function drawLostMinority(drawing: Drawing): Fault[] {
  const { random, servers } = drawing;
  const [behind, ...others] = shuffled(random, servers);
  const { at, until } = drawWindow(drawing, 2, 6);
  return [
    { kind: 'partition', groups: [[behind!], others], at, until },
    { kind: 'crash', nodes: others.slice(0, others.length >> 1), at: until - 1 },
  ];
}

/** A follower falls behind, then crashes while handling the entries or snapshot that it missed. */
function drawCrashInCatchUp(drawing: Drawing): Fault[] {
  const { random, servers, timeoutMicros, endMicros } = drawing;
  const nodes = [random.pick(servers)];
  const { at, until: healsAt } = drawWindow({ ...drawing, endMicros: endMicros - timeoutMicros }, 2, 10);
  const until = Math.min(healsAt + 2 * timeoutMicros, endMicros);
  const action = random.pick(['kill', 'crash'] as const);
  const stop = { action, occurrence: random.int(1, 5), durationMicros: until - healsAt };
  return [
    { kind: 'partition', groups: [nodes, servers], at, until: healsAt },
    { kind: 'call-fault', nodes, ...stop, at: healsAt, until },
  ];
}
