/** The options for a healthy network. */
import { DELAY, type DelayShape } from '../random/delay.ts';
import * as s from '../validation/schema.ts';
import type { NodeId } from '../values/ids.ts';
import type { Micros } from '../values/time.ts';
import type { BurstLoss } from './link-impairments.ts';
import { DROP_POLICIES, type QueueLimit } from './send-queue.ts';

/** A network link's latency, bandwidth and error rates. Probabilities are in parts per million. */
export interface LinkOptions {
  readonly delay: DelayShape;
  /** Probability that a message is lost. */
  readonly lossPpm: number;
  /** Probability that a message is delivered twice. */
  readonly duplicatePpm: number;
  /** Maximum extra delay for the second copy of a duplicated message. */
  readonly duplicateSpreadMicros: Micros;
  /** Probability that a message is delayed, so that later messages overtake it. */
  readonly reorderPpm: number;
  /** Maximum extra delay of a reordered message. */
  readonly reorderWindowMicros: Micros;
  /** Keeps messages in order, so reordering has no effect. Messages can still be lost or duplicated. */
  readonly fifo: boolean;
  /** Loss that occurs in bursts, in addition to `lossPpm`. */
  readonly burstLoss?: BurstLoss;
  /** Probability that a message is corrupted. Corrupted messages fail their checksum and are dropped. */
  readonly corruptPpm?: number;
  /** The link's bandwidth. Default: no limit. */
  readonly bytesPerSecond?: number;
  /** The maximum size of the send queue. Only applies if bandwidth is limited. Default: no limit. */
  readonly queueLimit?: QueueLimit;
}

export type { DropPolicy, QueueLimit } from './send-queue.ts';
export type { BurstLoss } from './link-impairments.ts';

export interface NetworkOptions {
  readonly defaults: LinkOptions;
  /** Overrides for individual links. Each direction is a separate link. */
  readonly links?: readonly { readonly from: NodeId; readonly to: NodeId; readonly options: Partial<LinkOptions> }[];
}

/** Link options for a reliable local network. */
export const QUIET_LINK: LinkOptions = {
  delay: { kind: 'uniform', minMicros: 200, maxMicros: 800 },
  lossPpm: 0,
  duplicatePpm: 0,
  duplicateSpreadMicros: 0,
  reorderPpm: 0,
  reorderWindowMicros: 0,
  fifo: false,
};

/** Makes FIFO order the default for all links. */
export function withOrderedMessages(network: NetworkOptions): NetworkOptions {
  return { ...network, defaults: { ...network.defaults, fifo: true } };
}

export const LINK_OPTIONS: s.Entries<LinkOptions> = {
  delay: DELAY,
  lossPpm: s.ppm,
  duplicatePpm: s.ppm,
  duplicateSpreadMicros: s.spreadMicros,
  reorderPpm: s.ppm,
  reorderWindowMicros: s.spreadMicros,
  fifo: s.trueOrFalse,
  burstLoss: s.fields({ enterPpm: s.ppm, leavePpm: s.ppm, badLossPpm: s.ppm, goodLossPpm: s.ppm }),
  corruptPpm: s.ppm,
  bytesPerSecond: s.integer(1),
  queueLimit: s.fields({ drop: s.oneOf(DROP_POLICIES) }, { messages: s.count, bytes: s.count }),
};

export const LINK = s.object(LINK_OPTIONS, { required: Object.keys(QUIET_LINK) as (keyof LinkOptions)[] });
