/** Faults that drop, corrupt, duplicate or delay individual messages. */
import type { LinkEnds } from '../../engine/faults/fault-effect.ts';
import type { Link } from '../../network/link.ts';
import { DROP_POLICIES, type DropPolicy } from '../../network/send-queue.ts';
import type { DelayShape } from '../../random/delay.ts';
import type { FaultWindow, Target } from '../../values/fault-data.ts';
import { isAmong } from '../../values/target-lists.ts';
import { WIDEST_SPREAD, type Micros } from '../../values/time.ts';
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
  /** Probability that a link loses a message right after it lost one. Default: `ppm`, so losses are independent. */
  readonly burstPpm?: number;
}

const loss = onLinks<LossFault>({
  kind: 'loss',
  summary: 'messages are lost at random',
  source: 'fair-lossy links (Cachin, Guerraoui and Rodrigues, 2.4.2); Gilbert, Capacity of a Burst-Noise Channel, 1960',
  fields: [
    { name: 'ppm', type: 'ppm', description: 'probability that a message is lost' },
    optional('burstPpm', 'ppm', 'probability that the message after a lost one is lost too', 'the same as `ppm`'),
  ],
  // Only a burst that never ends counts as cutting the link.
  cuts: ({ ppm, burstPpm = ppm }) => burstPpm === ALL,
  apply({ ppm, burstPpm }, link) {
    if (burstPpm === undefined) link.addLoss(ppm);
    else link.impair().addBurstLoss({ enterPpm: ppm, leavePpm: ALL - burstPpm, badLossPpm: ALL, goodLossPpm: 0 });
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

/** Delivers messages that are sent during the fault twice. The copy may arrive after the fault ends. */
export interface DuplicationFault extends LinkFault {
  readonly kind: 'duplication';
  readonly ppm: number;
  /** Delivers the copy this long after the send, out of order even on a FIFO link. Default: the usual link delay. */
  readonly afterMicros?: Micros;
  /** Maximum extra delay for the copy. Default: 0. */
  readonly spreadMicros?: Micros;
}

/** Caps `afterMicros` and `spreadMicros` so that their sum never exceeds `WIDEST_SPREAD`. */
const MAX_WAIT: Micros = WIDEST_SPREAD / 2;

const duplication = onLinks<DuplicationFault>({
  kind: 'duplication',
  summary: 'messages are delivered twice',
  source: 'retransmission below the application (TigerBeetle VOPR: packet replay)',
  fields: [
    { name: 'ppm', type: 'ppm', description: 'probability that a message is duplicated' },
    { ...optional('afterMicros', 'micros', 'time until the copy arrives', 'the usual link delay'), max: MAX_WAIT },
    {
      name: 'spreadMicros',
      type: 'micros',
      default: 0,
      max: MAX_WAIT,
      description: 'maximum extra delay for the copy',
    },
  ],
  apply({ ppm, afterMicros, spreadMicros = 0 }, link) {
    if (afterMicros === undefined) link.addDuplication(ppm, spreadMicros);
    // On a FIFO link, a copy can't arrive after later messages.
    else if (link.fifo) link.addDuplication(ppm, 0);
    else link.impair().addReplay(ppm, afterMicros, afterMicros + spreadMicros);
  },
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
  /** Extra delay per message. Default: 0. */
  readonly extraMicros?: Micros;
  /** Extra delay per kilobyte of message size. Default: 0. */
  readonly microsPerKilobyte?: Micros;
  /** Replaces the link's delay distribution. If several faults set it, the most recent one wins. */
  readonly delay?: DelayShape;
}

const slowLink = onLinks<SlowLinkFault>({
  kind: 'slow-link',
  summary: 'messages take longer',
  source: 'FoundationDB simulation: clogged pairs; Dean and Barroso, The Tail at Scale, CACM 2013',
  fields: [
    { name: 'extraMicros', type: 'micros', default: 0, description: 'extra delay per message' },
    {
      name: 'microsPerKilobyte',
      type: 'micros',
      default: 0,
      max: 1_000_000_000,
      description: 'extra delay per 1,000 bytes',
    },
    optional('delay', 'delay', 'random delay per message', "the link's usual delay"),
  ],
  apply({ extraMicros = 0, microsPerKilobyte = 0, delay }, link) {
    link.slowDown(extraMicros, microsPerKilobyte, delay);
  },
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

/**
 * Delays messages until their receiver restarts or its `epoch` option (such as a Raft term) returns a new value. Any
 * that are still delayed are delivered when the fault ends. FIFO links are not affected.
 */
export interface LateDeliveryFault extends NodesFault {
  readonly kind: 'late-delivery';
  readonly ppm: number;
  /** How many restarts or epoch changes each message waits for. Default: 1. */
  readonly changes?: number;
  readonly keepsUptime?: boolean;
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
    flag('keepsUptime', 'a message arrives as long after the restart as it would have after the previous boot'),
  ],
  applyToNode(fault, node) {
    node.late.faults.push(fault);
  },
};

export const LINK_KINDS = [loss, corruption, duplication, reorder, slowLink, bandwidth, lateDelivery];
