/**
 * Picks a run's triggers, which start a fault when something happens on a node, such as an election. Each run uses a
 * different random mix of events, faults and probabilities. Nothing here is specific to a protocol or a bug.
 */
import {
  type DrawPurpose,
  type FaultKind,
  type Micros,
  type NodeId,
  type RandomStream,
  type Target,
  type Trigger,
  type TriggeredFault,
} from '@barksim/sim-core';

/**
 * Decides whether a run uses triggers, which start faults on events rather than at set times. A third of ordinary runs
 * do, as do most runs that search for user-visible harm. The rest don't, because some bugs only show up under timed
 * faults.
 *
 * @example
 * import { drawsTriggers, type FaultOptions } from 'barksim/protocols';
 *
 * const draw: FaultOptions['draw'] = (streams, settings, purpose) => {
 *   const fault = { kind: 'crash', nodes: ['it'] } as const;
 *   const trigger = { when: 'sends:vote', nodes: [0, 1, 2], fault, lastsMicros: 1 };
 *   return { settings, faults: [], triggers: drawsTriggers(streams.stream('triggers'), purpose) ? [trigger] : [] };
 * };
 */
export function drawsTriggers(random: RandomStream, { onlyHarm }: DrawPurpose): boolean {
  return random.chance(onlyHarm ? 850_000 : 333_000);
}

/** Something that happens on a node, such as winning an election, and is a good time to inject a fault. */
export interface TriggerMoment {
  /** The event to watch for, such as `sends:vote`. See `Trigger.when` for the syntax. */
  readonly when: string;
  /**
   * What the node is doing in this event, which determines the most likely fault. Default: random for each run.
   *
   * - `decides`, as in winning an election: the node is cut off before the others find out.
   * - `promises`, as in granting a vote: the node crashes, or its reply is delayed.
   * - `asks`, as in requesting votes: the node gets its replies late or never.
   */
  readonly does?: 'decides' | 'promises' | 'asks';
  /** How often runs target this event, relative to the others. Default: 1. */
  readonly weight?: number;
  /** Whether the event is very common. If so, it triggers a fault only rarely, or after a lull. Default: false. */
  readonly isFrequent?: boolean;
}

/** Options for `drawTriggers`. */
export interface TriggerOptions {
  /** The nodes to watch and inject faults into. */
  readonly nodes: readonly NodeId[];
  readonly moments: readonly TriggerMoment[];
  /** Events that show progress, such as `raft/commit`. They start a fault if there hasn't been one for a while. */
  readonly progress: readonly string[];
  /** How long the protocol waits before giving up on a node, such as its election timeout. Scales fault durations. */
  readonly timeoutMicros: Micros;
  /** Whether triggers may use a fault kind. By default they use partitions, loss, pauses, crashes and slowdowns. */
  readonly allows?: (kind: FaultKind) => boolean;
}

interface Drawing extends TriggerOptions {
  readonly random: RandomStream;
}

interface Action {
  readonly kind: FaultKind;
  readonly weight: number;
  /** The kinds of events after which this fault is most likely to expose a bug. See `TriggerMoment.does`. */
  readonly suits?: readonly TriggerMoment['does'][];
  /** The minimum cluster size. Default: 1. */
  readonly needs?: number;
  /** Returns the fault's fields other than `kind`, such as its target nodes. */
  readonly draw: (drawing: Drawing) => object;
  /** Picks the fault's duration. Default: long enough for the other nodes to time out. */
  readonly drawLength?: (drawing: Drawing) => Micros;
}

const IT: readonly Target[] = ['it'];
const OTHERS: readonly Target[] = ['others'];
const OUTGOING = { from: IT, to: OTHERS };
const INCOMING = { from: OTHERS, to: IT };

const ACTIONS: readonly Action[] = [
  // Clients still reach the node.
  { kind: 'partition', weight: 6, suits: ['decides'], needs: 2, draw: () => splitWith(0) },
  {
    kind: 'partition',
    weight: 3,
    suits: ['decides'],
    needs: 4,
    draw: ({ random, nodes }) => splitWith(random.int(1, (nodes.length >> 1) - 1)),
  },
  { kind: 'partition', weight: 2, needs: 3, draw: ({ nodes }) => splitWith(nodes.length >> 1) },
  // A brief partition, which only drops the messages sent around this moment.
  {
    kind: 'partition',
    weight: 2,
    suits: ['decides'],
    needs: 2,
    draw: () => splitWith(0),
    drawLength: (drawing) => drawShare(drawing, 0.02, 0.5),
  },
  { kind: 'partition', weight: 2, suits: ['asks'], needs: 3, draw: () => ({ groups: [['peer'], [...IT, ...OTHERS]] }) },
  { kind: 'partition', weight: 1, draw: () => ({ groups: [IT, OTHERS], othersJoin: 1 }) },
  { kind: 'isolation', weight: 1, draw: () => ({ nodes: IT }) },
  { kind: 'one-way-partition', weight: 1, needs: 2, draw: ({ random }) => random.pick([OUTGOING, INCOMING]) },
  { kind: 'slow-link', weight: 2, suits: ['promises'], needs: 2, draw: (drawing) => drawDelay(drawing, OUTGOING) },
  { kind: 'slow-link', weight: 2, suits: ['asks'], needs: 2, draw: (drawing) => drawDelay(drawing, INCOMING) },
  { kind: 'loss', weight: 1, needs: 2, draw: ({ random }) => ({ ...OUTGOING, ppm: random.pick([200_000, 500_000]) }) },
  { kind: 'pause', weight: 2, draw: () => ({ nodes: IT }) },
  { kind: 'crash', weight: 2, draw: () => ({ nodes: IT }) },
  { kind: 'crash', weight: 4, suits: ['promises'], draw: () => ({ nodes: IT }), drawLength: drawShortLength },
  {
    kind: 'crash',
    weight: 2,
    needs: 2,
    draw: ({ random }) => ({ nodes: random.pick([OTHERS, [...IT, ...OTHERS]]) }),
    drawLength: () => 1,
  },
  { kind: 'kill', weight: 1, draw: () => ({ nodes: IT }), drawLength: drawShortLength },
  {
    kind: 'stalled-disk',
    weight: 2,
    draw: ({ random }) => ({ nodes: random.pick([IT, IT, ['peer'], OTHERS]) }),
    drawLength: (drawing) => drawShare(drawing, 0.25, 2),
  },
];

/**
 * Randomly picks which events start which faults in a run. Returns an empty list if `allows` rejects every fault kind
 * or `progress` is empty.
 *
 * @example
 * import { MILLISECOND } from 'barksim';
 * import { drawTriggers, type RandomStreams } from 'barksim/protocols';
 *
 * const draw = (streams: RandomStreams) =>
 *   drawTriggers(streams.stream('triggers'), {
 *     nodes: [0, 1, 2],
 *     moments: [{ when: 'sends:start-view', does: 'decides' }, { when: 'shrinks:log' }],
 *     progress: ['grows:commit'],
 *     timeoutMicros: 100 * MILLISECOND,
 *   });
 */
export function drawTriggers(random: RandomStream, options: TriggerOptions): Trigger[] {
  const { nodes, moments, progress, timeoutMicros, allows = () => true } = options;
  const actions = ACTIONS.filter(({ kind, needs = 1 }) => allows(kind) && nodes.length >= needs).flatMap((action) =>
    Array.from({ length: action.weight }, () => action),
  );
  if (actions.length === 0 || progress.length === 0) return [];
  const drawing = { ...options, random };
  // If each new fault ends the earlier ones, most nodes stay healthy, and the cluster keeps working.
  const endsOthersPpm = random.pick([500_000, 1_000_000, 1_000_000]);

  /** Returns one or two triggers for the same event, each with its own fault. `ppm` is their combined probability. */
  function drawFor({ when, does }: TriggerMoment, ppm: number, more: Partial<Trigger> = {}): Trigger[] {
    const guess = does ?? random.pick(['decides', 'decides', 'promises', 'asks'] as const);
    const suited = actions.filter(({ suits }) => suits?.includes(guess));
    const choice = suited.length > 0 && random.chance(700_000) ? suited : actions;
    // The second trigger only sees the occurrences that the first one skipped.
    const shares = random.chance(600_000) ? [ppm] : [ppm / 2, Math.round((1e6 * ppm) / (2e6 - ppm))];
    return shares.map((share) => ({
      when,
      nodes,
      ...drawResponse(drawing, random.pick(choice)),
      ppm: share,
      isOptional: true,
      ...(random.chance(150_000) && { delayMicros: drawLogarithmic(random, Math.floor(timeoutMicros / 8)) }),
      ...(random.chance(endsOthersPpm) && { endsOthers: true }),
      ...more,
    }));
  }

  function drawForMoment(moment: TriggerMoment): Trigger[] {
    const ppm = random.pick([300_000, 600_000, 1_000_000, 1_000_000]);
    if (moment.isFrequent !== true) return drawFor(moment, ppm);
    if (random.chance(100_000)) return drawFor(moment, random.pick([10_000, 50_000]));
    return drawFor(moment, ppm, { rareMicros: drawShare(drawing, 0.5, 1.5) });
  }

  // Many bugs need the same fault at the same moment several times in a row, so too many moments get in the way.
  const candidates = moments.flatMap((moment) => Array.from({ length: moment.weight ?? 1 }, () => moment));
  const count = Math.ceil(moments.length * random.pick([0.1, 0.2, 0.3, 0.3, 0.4, 0.6]));
  const chosen = new Set(Array.from({ length: count }, () => random.pick(candidates)));
  const calmMicros = drawShare(drawing, 0.5, 2.5);
  return [
    ...[...chosen].flatMap(drawForMoment),
    ...[0, 1].flatMap(() => drawFor({ when: random.pick(progress), does: 'decides' }, 500_000, { calmMicros })),
  ];
}

function drawResponse(drawing: Drawing, { kind, draw, drawLength }: Action): Pick<Trigger, 'fault' | 'lastsMicros'> {
  const fault = { kind, ...draw(drawing) } as TriggeredFault;
  return { fault, lastsMicros: drawLength?.(drawing) ?? drawShare(drawing, 1, 4) };
}

/** Returns a partition that leaves `peerCount` peers on the node's side. */
function splitWith(peerCount: number): object {
  return { groups: [[...IT, ...Array.from({ length: peerCount }, () => 'peer')], OTHERS] };
}

/** Delays messages by about a timeout, so that replies can arrive after the requester has given up and retried. */
function drawDelay(drawing: Drawing, links: object): object {
  return { ...links, extraMicros: drawShare(drawing, 0.5, 2) };
}

/** Returns a duration between `least` and `most` times the timeout. */
export function drawShare(
  { random, timeoutMicros }: Pick<Drawing, 'random' | 'timeoutMicros'>,
  least: number,
  most: number,
): Micros {
  return random.int(Math.ceil(least * timeoutMicros), Math.ceil(most * timeoutMicros));
}

/** Returns a downtime too short for the other nodes to notice. Half the time, the node restarts immediately. */
function drawShortLength({ random, timeoutMicros }: Drawing): Micros {
  return random.chance(500_000) ? 1 : drawLogarithmic(random, timeoutMicros);
}

/** Returns a roughly log-uniform duration between `mostMicros / 128` and `mostMicros`. */
function drawLogarithmic(random: RandomStream, mostMicros: Micros): Micros {
  const most = Math.max(2, Math.floor(mostMicros / 2 ** random.int(0, 6)));
  return random.int(Math.floor(most / 2), most);
}

/** Guesses the protocol's failure timeout: the longest of `timeouts` that still leaves time for several faults. */
export function guessTimeout(timeouts: readonly Micros[], endMicros: Micros): Micros {
  const short = timeouts.filter((timeout) => timeout <= endMicros / 6);
  return Math.max(...short, Math.floor(endMicros / 40), 1);
}
