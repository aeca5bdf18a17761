/** Process faults in which a process keeps its state, but handles its events late or never. */
import { pauseNode, resumeNode } from '../../engine/node/node-life.ts';
import { NODES_FIELD, type Target } from '../../values/fault-data.ts';
import type { NodeId } from '../../values/ids.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { choice, optional, type NodesFault } from '../fault-fields.ts';

export interface PauseFault extends NodesFault {
  readonly kind: 'pause';
}

const pause: FaultDefinition<PauseFault> = {
  kind: 'pause',
  family: 'processes',
  summary: 'no handlers run; messages and timers wait until the end, while clocks and disks continue',
  source:
    'long garbage collections and migrated virtual machines (Kleppmann, Designing Data-Intensive Applications, chapter 8)',
  fields: [NODES_FIELD],
  impairs: ({ nodes }) => nodes,
  begin(_fault, nodes) {
    for (const node of nodes) pauseNode(node);
  },
  end(_fault, nodes, world) {
    for (const node of nodes) resumeNode(node, world);
  },
};

/** Events wait in an unbounded queue while a handler runs. On nodes with a capacity, each worker is slower instead. */
export interface SlowNodeFault extends NodesFault {
  readonly kind: 'slow-node';
  readonly handlerMicros: Micros;
}

const slowNode: FaultDefinition<SlowNodeFault> = {
  kind: 'slow-node',
  family: 'processes',
  summary: 'every handler takes longer, so messages and timers are handled late',
  source: 'fail-slow hardware: a processor that throttles (Gunawi et al., Fail-Slow at Scale, FAST 2018)',
  fields: [NODES_FIELD, { name: 'handlerMicros', type: 'micros', min: 1, description: 'extra time of each handler' }],
  applyToNode(fault, node) {
    node.work.slowMicros += fault.handlerMicros;
  },
};

/** Requests can be selected by message type, by sender, or both. Timers and all other messages are handled. */
export interface GrayFailureFault extends NodesFault {
  readonly kind: 'gray-failure';
  /** Default: all message types. */
  readonly types?: readonly string[];
  /** Default: all senders. */
  readonly from?: readonly Target[];
  /** Default: released. */
  readonly atEnd?: 'released' | 'dropped';
}

const grayFailure: FaultDefinition<GrayFailureFault> = {
  kind: 'gray-failure',
  family: 'processes',
  summary: 'nodes stop handling requests, but their timers still fire',
  source: "Huang et al., Gray Failure: The Achilles' Heel of Cloud-Scale Systems, HotOS 2017",
  fields: [
    NODES_FIELD,
    optional('types', 'texts', 'message types that get stuck', 'all'),
    optional('from', 'targets', 'senders whose messages get stuck', 'all'),
    choice('atEnd', ['released', 'dropped'], 'released', 'whether stuck messages are handled or dropped at the end'),
  ],
  impairs: ({ nodes }) => nodes,
  problem(fault, world) {
    const known = world.codes.messageNames;
    const unknown = fault.types?.find((type) => !known.includes(type));
    return unknown === undefined
      ? undefined
      : `types includes '${unknown}'; expected message types of this scenario: ${known.join(', ')}`;
  },
  applyToNode(fault, node, world) {
    // The fault also names the senders, which are not affected.
    if (!fault.nodes.includes(node.id)) return;
    node.stuckRequests.push({
      codes: fault.types?.map((type) => world.codes.messageNames.indexOf(type)),
      from: fault.from as readonly NodeId[] | undefined,
      released: fault.atEnd !== 'dropped',
    });
  },
};

export const STALL_KINDS = [pause, slowNode, grayFailure];
