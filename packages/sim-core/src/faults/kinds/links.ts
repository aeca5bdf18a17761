/** Faults that drop, corrupt, duplicate or delay individual messages. */
import type { LinkEnds } from '../../engine/faults/fault-effect.ts';
import type { BurstLoss } from '../../network/link-impairments.ts';
import type { Link } from '../../network/link.ts';
import { DROP_POLICIES, type DropPolicy } from '../../network/send-queue.ts';
import type { DelayShape } from '../../random/delay.ts';
import type { FaultWindow, Target } from '../../values/fault-data.ts';
import { isAmong } from '../../values/target-lists.ts';
import { HOUR, WIDEST_SPREAD, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { choice, flag, optional, type NodesFault } from '../fault-fields.ts';

/** A fault on the links selected by `from` and `to`. Both default to all nodes. */
export interface LinkFault extends FaultWindow {
  readonly from?: readonly Target[];
  readonly to?: readonly Target[];
}

/** The definition of a link fault, without the link selection that `onLinks` adds. */
interface LinkKind<F> extends Pick<FaultDefinition, 'kind' | 'summary' | 'source' | 'fields'> {
  /** Whether the fault blocks all messages for at least part of its duration. */
  readonly cuts?: (fault: F) => boolean;
  readonly apply: (fault: F, link: Link) => void;
}

/** A probability of 100%, in parts per million. */
const ALL = 1_000_000;

function onLinks<F extends LinkFault>({ fields, cuts, apply, ...rest }: LinkKind<F>): FaultDefinition<F> {
  return {
    ...rest,
    family: 'links',
    fields: [
      ...fields,
      optional('from', 'targets', 'affected senders', 'every node'),
      optional('to', 'targets', 'affected receivers', 'every node'),
    ],
    ...(cuts !== undefined && { cuts: (fault, link) => cuts(fault) && selects(fault, link) }),
    applyToLink(fault, link) {
      if (selects(fault, link)) apply(fault, link);
    },
  };
}

function selects({ from, to }: LinkFault, link: LinkEnds): boolean {
  return (from === undefined || isAmong(from, link.from)) && (to === undefined || isAmong(to, link.to));
}

export interface LossFault extends LinkFault {
  readonly kind: 'loss';
  readonly ppm: number;
}

const loss = onLinks<LossFault>({
  kind: 'loss',
  summary: 'messages are lost independently of each other',
  source: 'fair-lossy links (Cachin, Guerraoui and Rodrigues, 2.4.2)',
  fields: [{ name: 'ppm', type: 'ppm', description: 'probability that a message is lost' }],
  cuts: (fault) => fault.ppm === ALL,
  apply: (fault, link) => link.addLoss(fault.ppm),
});

/** Switches each link independently between a good and a bad state. See `BurstLoss` for the model. */
export interface BurstLossFault extends LinkFault, Pick<BurstLoss, 'enterPpm' | 'leavePpm'> {
  readonly kind: 'burst-loss';
  /** Loss probability in the bad state, in parts per million. Default: 1,000,000. */
  readonly badLossPpm?: number;
  /** Loss probability in the good state, in parts per million. Default: 0. */
  readonly goodLossPpm?: number;
}

const burstLoss = onLinks<BurstLossFault>({
  kind: 'burst-loss',
  summary: 'messages are lost in bursts',
  source: 'Gilbert 1960 and Elliott 1963, two-state model of burst noise',
  fields: [
    { name: 'enterPpm', type: 'ppm', description: 'probability per message that a burst starts' },
    { name: 'leavePpm', type: 'ppm', description: 'probability per message that a burst ends' },
    { name: 'badLossPpm', type: 'ppm', default: ALL, description: 'loss probability during a burst' },
    { name: 'goodLossPpm', type: 'ppm', default: 0, description: 'loss probability between bursts' },
  ],
  // Only a burst that never ends counts as cutting the link.
  cuts: (fault) => fault.leavePpm === 0 && (fault.badLossPpm ?? ALL) === ALL,
  apply({ enterPpm, leavePpm, badLossPpm = ALL, goodLossPpm = 0 }, link) {
    link.impair().addBurstLoss({ enterPpm, leavePpm, badLossPpm, goodLossPpm });
  },
});

/** Changes one value in a message. Links with a checksum drop the message. Other links deliver the corrupted copy. */
export interface CorruptionFault extends LinkFault {
  readonly kind: 'corruption';
  readonly ppm: number;
  /** Delivers corrupted messages even on links with a checksum. Default: false. */
  readonly evadesChecksum?: boolean;
}

const corruption = onLinks<CorruptionFault>({
  kind: 'corruption',
  summary: 'messages are corrupted in flight; links with a checksum drop them',
  source: 'Stone and Partridge, When the CRC and TCP Checksum Disagree, SIGCOMM 2000; Amazon S3, 20 July 2008',
  fields: [
    { name: 'ppm', type: 'ppm', description: 'probability that a message is corrupted' },
    flag('evadesChecksum', 'checksums miss the corruption, so the message is delivered'),
  ],
  cuts: (fault) => fault.ppm === ALL,
  apply: (fault, link) => link.impair().addCorruption(fault.ppm, fault.evadesChecksum ?? false),
});

export interface DuplicationFault extends LinkFault {
  readonly kind: 'duplication';
  readonly ppm: number;
  readonly spreadMicros: Micros;
}

const duplication = onLinks<DuplicationFault>({
  kind: 'duplication',
  summary: 'messages are delivered twice',
  source: 'retransmission below the application (TigerBeetle VOPR: packet replay)',
  fields: [
    { name: 'ppm', type: 'ppm', description: 'probability that a message is duplicated' },
    {
      name: 'spreadMicros',
      type: 'micros',
      max: WIDEST_SPREAD,
      description: 'maximum extra delay for the copy, on top of the normal link delay',
    },
  ],
  apply: (fault, link) => link.addDuplication(fault.ppm, fault.spreadMicros),
});

/** Redelivers messages sent during the fault. The second delivery may happen after the fault ends. */
export interface ReplayFault extends LinkFault {
  readonly kind: 'replay';
  readonly ppm: number;
  readonly afterMicros: Micros;
  readonly spreadMicros?: Micros;
}

/** Caps `afterMicros` and `spreadMicros` so that their sum never exceeds `WIDEST_SPREAD`. */
const MAX_WAIT: Micros = WIDEST_SPREAD / 2;

const replay = onLinks<ReplayFault>({
  kind: 'replay',
  summary: 'messages are delivered a second time, much later',
  source: 'TigerBeetle, packet simulator: packets are replayed',
  fields: [
    { name: 'ppm', type: 'ppm', description: 'probability that a message is replayed' },
    { name: 'afterMicros', type: 'micros', max: MAX_WAIT, description: 'minimum time between the send and the replay' },
    { name: 'spreadMicros', type: 'micros', default: 0, max: MAX_WAIT, description: 'maximum extra time' },
  ],
  apply: ({ ppm, afterMicros, spreadMicros = 0 }, link) =>
    link.impair().addReplay(ppm, afterMicros, afterMicros + spreadMicros),
});

export interface ReorderFault extends LinkFault {
  readonly kind: 'reorder';
  readonly ppm: number;
  readonly windowMicros: Micros;
}

const reorder = onLinks<ReorderFault>({
  kind: 'reorder',
  summary: 'some messages are delayed so that later ones overtake them',
  source: 'multipath routing and parallel connections (Bellardo and Savage, Measuring Packet Reordering, 2002)',
  fields: [
    { name: 'ppm', type: 'ppm', description: 'probability that a message is delayed' },
    { name: 'windowMicros', type: 'micros', max: WIDEST_SPREAD, description: 'maximum extra delay' },
  ],
  apply: (fault, link) => link.addReordering(fault.ppm, fault.windowMicros),
});

export interface SlowLinkFault extends LinkFault {
  readonly kind: 'slow-link';
  readonly extraMicros: Micros;
  /** Extra delay per kilobyte of message size. Default: 0. */
  readonly microsPerKilobyte?: Micros;
}

const slowLink = onLinks<SlowLinkFault>({
  kind: 'slow-link',
  summary: 'every message takes longer',
  source: 'FoundationDB simulation: clogged pairs',
  fields: [
    { name: 'extraMicros', type: 'micros', description: 'extra delay per message' },
    {
      name: 'microsPerKilobyte',
      type: 'micros',
      default: 0,
      max: 1_000_000_000,
      description: 'extra delay per 1,000 bytes',
    },
  ],
  apply: (fault, link) => link.slowDown(fault.extraMicros, fault.microsPerKilobyte ?? 0),
});

/** Replaces a link's delay distribution. If several of these faults overlap, the most recent one wins. */
export interface DelayShapeFault extends LinkFault {
  readonly kind: 'delay-shape';
  readonly delay: DelayShape;
}

const delayShape = onLinks<DelayShapeFault>({
  kind: 'delay-shape',
  summary: 'message delays follow the given distribution instead of the usual one',
  source: 'Dean and Barroso, The Tail at Scale, CACM 2013',
  fields: [{ name: 'delay', type: 'delay', description: 'delay distribution' }],
  apply: (fault, link) => link.setDelay(fault.delay),
});

/** Limits bandwidth, with a send queue for each link. When the fault ends, queued messages are sent immediately. */
export interface BandwidthFault extends LinkFault {
  readonly kind: 'bandwidth';
  readonly bytesPerSecond: number;
  /** Maximum send queue length, not counting the message being transmitted. Default: no limit. */
  readonly queueMessages?: number;
  readonly queueBytes?: number;
  /** Which message to drop when the send queue is full. Default: newest. */
  readonly drop?: DropPolicy;
}

const bandwidth = onLinks<BandwidthFault>({
  kind: 'bandwidth',
  summary: 'links have limited bandwidth, and messages wait in a send queue',
  source: 'Gettys and Nichols, Bufferbloat, ACM Queue 2011',
  fields: [
    { name: 'bytesPerSecond', type: 'count', min: 1, description: 'bandwidth of each link' },
    optional('queueMessages', 'count', 'maximum queue length', 'no limit'),
    optional('queueBytes', 'count', 'maximum queue size in bytes', 'no limit'),
    choice('drop', DROP_POLICIES, 'newest', 'which message to drop when the queue is full'),
  ],
  apply({ bytesPerSecond, queueMessages, queueBytes, drop = 'newest' }, link) {
    const isLimited = queueMessages !== undefined || queueBytes !== undefined;
    const limit = { drop, messages: queueMessages ?? Infinity, bytes: queueBytes ?? Infinity };
    link.impair().limitBandwidth(bytesPerSecond, isLimited ? limit : undefined);
  },
});

export interface ClogFault extends LinkFault {
  readonly kind: 'clog';
}

const clog = onLinks<ClogFault>({
  kind: 'clog',
  summary: 'links block all messages, and deliver them in order when the fault ends',
  source: 'FoundationDB simulation: clogged interfaces; turmoil: hold and release',
  fields: [],
  cuts: () => true,
  apply: (fault, link) => link.impair().blockedBy.push(fault.kind),
});

/** Cycles links up and down, starting with up. A message is dropped if it is sent or arrives while the link is down. */
export interface FlappingFault extends LinkFault {
  readonly kind: 'flapping';
  readonly periodMicros: Micros;
  readonly upPpm: number;
}

const flapping = onLinks<FlappingFault>({
  kind: 'flapping',
  summary: 'links go up and down periodically',
  source: 'Gill, Jain and Nagappan, Understanding Network Failures in Data Centers, SIGCOMM 2011',
  fields: [
    { name: 'periodMicros', type: 'micros', min: 1, max: HOUR, description: 'length of one up/down cycle' },
    { name: 'upPpm', type: 'ppm', description: 'fraction of each cycle that links are up' },
  ],
  cuts: (fault) => fault.upPpm < ALL,
  apply: ({ at, periodMicros, upPpm }, link) => link.impair().flaps.push({ sinceMicros: at, periodMicros, upPpm }),
});

/**
 * Delays messages until their receiver restarts or its `epoch` option (such as a Raft term) returns a new value. Any
 * that are still delayed are delivered when the fault ends. FIFO links are not affected.
 */
export interface LateDeliveryFault extends NodesFault {
  readonly kind: 'late-delivery';
  readonly ppm: number;
  /** How many restarts or epoch changes each message waits for. Default: 1. */
  readonly changes?: number;
}

const lateDelivery: FaultDefinition<LateDeliveryFault> = {
  kind: 'late-delivery',
  family: 'links',
  summary: 'messages are held until the receiver restarts or enters a new epoch (such as a term), or the fault ends',
  source: 'old duplicates from an earlier incarnation (RFC 1337); replies from an earlier term (Raft, §5.1)',
  fields: [
    { name: 'nodes', type: 'targets', description: 'affected receivers' },
    { name: 'ppm', type: 'ppm', description: 'probability that a message is held' },
    {
      name: 'changes',
      type: 'count',
      min: 1,
      default: 1,
      description: 'number of restarts or new epochs (such as Raft terms) to wait for',
    },
  ],
  applyToNode(fault, node) {
    node.late.faults.push(fault);
  },
};

export const LINK_KINDS = [
  loss,
  burstLoss,
  corruption,
  duplication,
  replay,
  reorder,
  slowLink,
  delayShape,
  bandwidth,
  clog,
  flapping,
  lateDelivery,
];
