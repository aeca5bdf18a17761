/**
 * Generates runs that hit one chunk server with a series of faults, each striking while it recovers from the previous
 * one. Independently drawn faults rarely line up this way.
 */
import { MILLISECOND, SECOND, type Fault, type Micros, type NodeId, type RandomStream } from '@barksim/authoring';
import { drawSeries, findFaultDefinition, type Plan } from '@barksim/authoring/protocols';
import { REPLICA_FILE_PREFIX, REPLICA_LOG } from '@barksim/barkfs-nodes/barkfs';
import { changeWorkloads, clusterOptions, type BarkfsSettings } from '../settings.ts';
import { QUIET_FROM_MICROS } from './draw-settings.ts';

/** Probability that a run hits one chunk server with several faults in quick succession, in parts per million. */
export const CHAIN_PPM = 200_000;

interface Target {
  readonly random: RandomStream;
  readonly server: NodeId;
  readonly masters: readonly NodeId[];
}

type DrawLink = (target: Target, window: { readonly at: Micros; readonly until: Micros }) => Fault;

/** Faults that keep a chunk server from finishing its work before it is restarted. */
const OBSTACLES: readonly DrawLink[] = [
  ({ server }, window) => ({ kind: 'stalled-disk', nodes: [server], ...window }),
  ({ server }, window) => ({ kind: 'slow-disk', nodes: [server], extraMicros: window.until - window.at, ...window }),
  ({ server }, window) => ({ kind: 'sync-fails', nodes: [server], ...window }),
  ({ server }, window) => ({ kind: 'disk-full', nodes: [server], ...window }),
  ({ server, masters }, window) => ({ kind: 'one-way-partition', from: [server], to: masters, ...window }),
];

/** Power losses that interrupt a chunk server while it is recovering from a restart. */
const INTERRUPTIONS: readonly DrawLink[] = [
  ({ server }, window) => ({ kind: 'crash', nodes: [server], ...window }),
  ({ server, random }, window) => ({
    kind: 'call-fault',
    nodes: [server],
    action: 'crash',
    occurrence: random.int(1, 5),
    durationMicros: window.until - window.at,
    ...window,
  }),
];

/** Replaces a plan's faults, other than link and clock faults, with back-to-back faults on one chunk server. */
export function withFaultChains(random: RandomStream, plan: Plan<BarkfsSettings>): Plan<BarkfsSettings> {
  const busy = changeWorkloads(plan.settings, { pauseMaxMicros: 40 * MILLISECOND });
  // Scrub often so that the server finds corrupt replicas quickly.
  const settings = { ...busy, options: { ...busy.options, scrubMicros: 100 * MILLISECOND } };
  const { masters, chunkServers } = clusterOptions(settings);
  const drawChains = random.pick([drawThreeFaults, drawThreeFaults, drawLateMessages, drawLateMessages, drawDamage]);
  const faults = [
    ...plan.faults.filter(({ kind }) => ['links', 'clocks'].includes(findFaultDefinition(kind)!.family)),
    ...drawChains({ random, server: random.pick(chunkServers), masters }),
  ];
  return { settings, faults: faults.sort((left, right) => left.at - right.at) };
}

/**
 * Repeats a chain of three faults: one from `OBSTACLES`, a restart that keeps the page cache, and a power loss during
 * recovery.
 */
function drawThreeFaults(target: Target): Fault[] {
  const { random, server } = target;
  const obstacles = [random.pick(OBSTACLES), random.pick(OBSTACLES)];
  const faults: Fault[] = [];
  for (let at = random.int(SECOND / 2, SECOND); at < QUIET_FROM_MICROS - SECOND;) {
    const restartAt = at + random.int(20, 300) * MILLISECOND;
    const lossAt = restartAt + random.int(1, random.pick([2, 20, 300]) * MILLISECOND);
    const until = lossAt + random.int(10, 100) * MILLISECOND;
    faults.push(
      random.pick(obstacles)(target, { at, until: random.pick([restartAt, lossAt]) }),
      { kind: 'kill', nodes: [server], at: restartAt, until: restartAt + 1 },
      random.pick(INTERRUPTIONS)(target, { at: lossAt, until }),
    );
    at = until + random.int(200, 800) * MILLISECOND;
  }
  return faults;
}

/**
 * Corrupts replicas one by one, and replays messages between the server and the masters after roughly the time that a
 * repair takes. The server stays registered, so the replayed messages still have a valid session id and are accepted.
 */
function drawLateMessages({ random, server, masters }: Target): Fault[] {
  const afterMicros = random.pick([200, 500, 1_000]) * MILLISECOND;
  const window = { at: 0, until: QUIET_FROM_MICROS - 2 * afterMicros };
  const replay = { kind: 'duplication', ppm: 1_000_000, afterMicros, spreadMicros: afterMicros, ...window } as const;
  const faults: Fault[] = [{ ...replay, from: masters, to: [server] }];
  if (random.chance(300_000)) faults.push({ ...replay, from: [server], to: masters });
  const times = { first: SECOND, gap: [50, 400, MILLISECOND], endMicros: window.until } as const;
  const rot = { kind: 'bit-rot', node: server, filePrefix: REPLICA_FILE_PREFIX } as const;
  return [...faults, ...drawSeries(random, times, ({ at }) => [{ ...rot, at }])];
}

/** Makes sectors of replicas unreadable, and corrupts the server's log just before it restarts and has to replay it. */
function drawDamage({ random, server: node }: Target): Fault[] {
  const times = { first: SECOND, gap: [500, 2_000, MILLISECOND], endMicros: QUIET_FROM_MICROS - 2 * SECOND } as const;
  return drawSeries(random, times, ({ at }): Fault[] =>
    random.chance(600_000)
      ? [{ kind: 'bit-rot', node, filePrefix: REPLICA_FILE_PREFIX, failsReads: true, at, until: at + SECOND }]
      : [
          { kind: 'bit-rot', node, logPrefix: REPLICA_LOG, at },
          { kind: 'kill', nodes: [node], at: at + 1, until: at + 10 * MILLISECOND },
        ],
  );
}
