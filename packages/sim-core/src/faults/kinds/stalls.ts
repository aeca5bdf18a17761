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
  /** Extra time per handler. Default: 0. */
  readonly handlerMicros?: Micros;
  /**
   * Scales the service time of nodes that have a `capacity`. Overlapping factors are multiplied. When the fault ends,
   * jobs in progress start over at the new speed. Default: 100.
   */
  readonly percent?: number;
}

const slowNode: FaultDefinition<SlowNodeFault> = {
  kind: 'slow-node',
  family: 'processes',
  summary: 'every handler takes longer, so messages and timers are handled late',
  source: 'Gunawi et al., Fail-Slow at Scale, FAST 2018; Bronson et al., Metastable Failures, HotOS 2021',
  fields: [
    NODES_FIELD,
    { name: 'handlerMicros', type: 'micros', default: 0, description: 'extra time per handler' },
    {
      name: 'percent',
      type: 'count',
      min: 1,
      max: 100_000,
      default: 100,
      description: 'service time as a percentage of normal',
      details: '200: twice as long. Only for nodes with a `capacity`',
    },
  ],
  problem({ nodes, percent }, world) {
    // Roles aren't resolved yet, so they can't be checked.
    const node = world.nodes.find(
      ({ id, name, work }) => !work.hasCapacity && (nodes.includes(id) || nodes.includes(name)),
    );
    if (percent === undefined || node === undefined) return undefined;
    return `nodes includes ${node.name}, which has no capacity limit; set its capacity or use handlerMicros`;
  },
  applyToNode({ handlerMicros = 0, percent = 100 }, { work }) {
    work.slowMicros += handlerMicros;
    work.servicePercent = Math.max(1, Math.floor((work.servicePercent * percent) / 100));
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
