/** Faults that leave a process's state intact, but make it handle events late or not at all. */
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
  summary: 'the nodes freeze: messages and timers wait until the fault ends, while clocks and disks keep running',
  source: 'long GC pauses and VM migrations (Kleppmann, Designing Data-Intensive Applications, chapter 8)',
  fields: [NODES_FIELD],
  impairs: ({ nodes }) => nodes,
  begin(_fault, nodes) {
    for (const node of nodes) pauseNode(node);
  },
  end(_fault, nodes, world) {
    for (const node of nodes) resumeNode(node, world);
  },
};

/** Slows down handlers, so events wait in an unbounded queue. On nodes with a `capacity`, slows each worker instead. */
export interface SlowNodeFault extends NodesFault {
  readonly kind: 'slow-node';
  readonly handlerMicros: Micros;
}

const slowNode: FaultDefinition<SlowNodeFault> = {
  kind: 'slow-node',
  family: 'processes',
  summary: 'every handler takes longer, so messages and timers are handled late',
  source: 'fail-slow hardware: CPU throttling (Gunawi et al., Fail-Slow at Scale, FAST 2018)',
  fields: [NODES_FIELD, { name: 'handlerMicros', type: 'micros', min: 1, description: 'extra time per handler' }],
  applyToNode(fault, node) {
    node.work.slowMicros += fault.handlerMicros;
  },
};

/** Blocks requests by message type, sender or both. Timers and all other messages are handled normally. */
export interface GrayFailureFault extends NodesFault {
  readonly kind: 'gray-failure';
  /** The message types to block. Default: all. */
  readonly types?: readonly string[];
  /** The senders whose messages are blocked. Default: all. */
  readonly from?: readonly Target[];
  /** Whether blocked messages are handled or dropped when the fault ends. Default: released. */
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
    choice(
      'atEnd',
      ['released', 'dropped'],
      'released',
      'whether stuck messages are handled or dropped when the fault ends',
    ),
  ],
  impairs: ({ nodes }) => nodes,
  problem(fault, world) {
    const known = world.codes.messageNames;
    const unknown = fault.types?.find((type) => !known.includes(type));
    return unknown === undefined
      ? undefined
      : `types includes '${unknown}'; expected one of this scenario's message types: ${known.join(', ')}`;
  },
  applyToNode(fault, node, world) {
    // This hook also runs for the senders listed in `from`, but the fault doesn't affect them.
    if (!fault.nodes.includes(node.id)) return;
    node.stuckRequests.push({
      codes: fault.types?.map((type) => world.codes.messageNames.indexOf(type)),
      from: fault.from as readonly NodeId[] | undefined,
      released: fault.atEnd !== 'dropped',
    });
  },
};

export const STALL_KINDS = [pause, slowNode, grayFailure];
