import type { FaultWindow } from '../../values/fault-data.ts';
import { DROP_POLICIES, type DropPolicy } from '../../network/send-queue.ts';
import { drawLinks, LINK_FIELDS, matchesLink, type LinkFilter } from '../families/links.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/** Each link has its own send queue. When the fault ends, queued messages are sent at once. */
export interface BandwidthFault extends FaultWindow, LinkFilter {
  readonly kind: 'bandwidth';
  readonly bytesPerSecond: number;
  /** Limits the send queue. The message that is being transmitted does not count. Default: no limit. */
  readonly queueMessages?: number;
  readonly queueBytes?: number;
  /** Default: newest. */
  readonly drop?: DropPolicy;
}

export const bandwidth: FaultDefinition<BandwidthFault> = {
  kind: 'bandwidth',
  family: 'links',
  summary: 'links have limited bandwidth, and messages wait in a send queue',
  source: 'Gettys and Nichols, Bufferbloat, ACM Queue 2011',
  fields: [
    { name: 'bytesPerSecond', type: 'count', min: 1, description: 'bandwidth of each link' },
    {
      name: 'queueMessages',
      type: 'count',
      default: null,
      description: 'maximum queue length',
      details: 'absent: no limit',
    },
    {
      name: 'queueBytes',
      type: 'count',
      default: null,
      description: 'maximum queue size in bytes',
      details: 'absent: no limit',
    },
    {
      name: 'drop',
      type: 'choice',
      choices: DROP_POLICIES,
      default: 'newest',
      description: 'which message to drop when the queue is full',
    },
    ...LINK_FIELDS,
  ],
  draw(drawing) {
    const { random, at, until } = drawing;
    const bytesPerSecond = random.pick([2_000, 10_000, 50_000]);
    const drop = random.pick(['newest', 'oldest', 'random'] as const);
    const queueMessages = random.pick([3, 20, 200]);
    return [{ kind: 'bandwidth', bytesPerSecond, queueMessages, drop, ...drawLinks(drawing), at, until }];
  },
  applyToLink(fault, link) {
    if (!matchesLink(fault, link)) return;
    const { queueMessages, queueBytes, drop = 'newest' } = fault;
    const isLimited = queueMessages !== undefined || queueBytes !== undefined;
    const limit = {
      drop,
      ...(queueMessages !== undefined && { messages: queueMessages }),
      ...(queueBytes !== undefined && { bytes: queueBytes }),
    };
    link.limitBandwidth(fault.bytesPerSecond, isLimited ? limit : undefined);
  },
};
