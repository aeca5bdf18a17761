/** The faults that a process meets in production, and seldom on a laptop. `effects/process-effects.ts` carries them out. */
import type { AddedFaultKind, FaultDrawing } from '@barksim/authoring/internal';
import {
  formatDuration,
  MILLISECOND,
  NODES_FIELD,
  SECOND,
  type FaultWindow,
  type Micros,
  type NodeId,
  type Target,
} from '@barksim/sim-core';

interface ProcessFault<Kind extends string> extends FaultWindow {
  readonly kind: Kind;
  readonly nodes: readonly Target[];
}

export interface StallsFault extends ProcessFault<'stalls'> {
  readonly ppm?: number;
  readonly stallMicros: Micros;
}

const stalls: AddedFaultKind<StallsFault> = {
  kind: 'stalls',
  family: 'processes',
  summary: 'time passes inside a handler, between two readings of a clock',
  source: 'garbage collections; containers that have used up their CPU quota',
  fields: [
    NODES_FIELD,
    {
      name: 'ppm',
      type: 'ppm',
      default: null,
      description: 'probability for each reading but the first of a handler',
      details: 'absent: each place that reads the date again stalls in turn, at most until the next second',
    },
    { name: 'stallMicros', type: 'micros', description: 'length of a stall', details: 'a handler has at most one' },
  ],
  needs: 'dates',
  isDrawnOnce: true,
  draw({ random, cluster: { servers, dateReaders = servers, endMicros }, at }) {
    if (dateReaders.length === 0) return [];
    const ppm = random.pick([20_000, 100_000, 300_000]);
    // Programs count in milliseconds or in seconds, and each stall passes one of them.
    const unit = random.pick([MILLISECOND, SECOND, SECOND]);
    const stallMicros = unit + random.int(0, unit / MILLISECOND) * MILLISECOND;
    return [{ kind: 'stalls', nodes: [random.pick(dateReaders)], ppm, stallMicros, at, until: endMicros }];
  },
  impairs: ({ nodes }) => nodes,
  inWords: ({ nodes, ppm, stallMicros }, namesOf) =>
    `some handlers of ${namesOf(nodes)} stall ${ppm === undefined ? 'between two readings of the date' : `for ${formatDuration(stallMicros)}`}, as in a garbage collection`,
};

export interface SlowThreadPoolFault extends ProcessFault<'slow-thread-pool'> {
  readonly delayMicros: Micros;
}

export const slowThreadPool: AddedFaultKind<SlowThreadPoolFault> = {
  kind: 'slow-thread-pool',
  family: 'processes',
  summary: 'asynchronous file operations, hashes and compression take longer, while the network goes on',
  source: 'network file systems; the four threads of libuv behind password hashes (`UV_THREADPOOL_SIZE`)',
  fields: [NODES_FIELD, { name: 'delayMicros', type: 'micros', description: 'extra time of each operation' }],
  needs: 'signals',
  isDrawnOnce: true,
  drawFields({ random, cluster: { servers, endMicros }, at }) {
    const delayMicros = random.int(30, 120) * MILLISECOND;
    return { nodes: servers, delayMicros, at, until: endMicros };
  },
  inWords: ({ nodes, delayMicros }, namesOf) =>
    `each asynchronous file operation, hash or compression of ${namesOf(nodes)} takes ${formatDuration(delayMicros)} longer`,
};

export interface DeadConnectionFault extends ProcessFault<'dead-connection'> {
  readonly peers: readonly Target[];
  readonly occurrence?: number;
}

export const deadConnection: AddedFaultKind<DeadConnectionFault> = {
  kind: 'dead-connection',
  family: 'links',
  summary: 'one busy connection dies silently, while new ones work',
  source: 'NAT gateways and load balancers that lose their state; failovers that move an address',
  fields: [
    { name: 'nodes', type: 'targets', description: 'nodes that each lose a connection that they have opened' },
    { name: 'peers', type: 'targets', description: 'nodes that have accepted it' },
    { name: 'occurrence', type: 'count', min: 1, default: 1, description: 'it dies at the Nth read or write' },
  ],
  needs: 'connections',
  isDrawnOnce: true,
  drawFields(drawing) {
    const { random, cluster, at } = drawing;
    const node = random.pick(cluster.servers);
    const peers = allNodes(drawing).filter((id) => id !== node);
    const occurrence = random.int(1, 4);
    return { nodes: [node], peers, occurrence, at, until: cluster.endMicros };
  },
  inWords: ({ nodes, peers }, namesOf) =>
    `one busy connection from ${namesOf(nodes)} to ${namesOf(peers)} dies without an error, which only a heartbeat or a timeout that closes it can repair; it dies at some time from now`,
};

export interface NoKeepAliveFault extends ProcessFault<'no-keep-alive'> {
  readonly isSilent?: boolean;
}

export const noKeepAlive: AddedFaultKind<NoKeepAliveFault> = {
  kind: 'no-keep-alive',
  family: 'links',
  summary: 'HTTP/1 servers close the connection after each response',
  source: 'RFC 9112, sections 9.5 and 9.6; proxies that drain, or limit the requests of a connection',
  fields: [
    NODES_FIELD,
    { name: 'isSilent', type: 'flag', default: false, description: 'the response lacks `Connection: close`' },
  ],
  needs: 'connections',
  isDrawnOnce: true,
  drawFields: (drawing) => ({ ...everywhere(drawing), ...(drawing.random.chance(300_000) && { isSilent: true }) }),
  inWords: ({ nodes, isSilent = false }, namesOf) =>
    `each HTTP response of ${namesOf(nodes)} closes its connection, ${isSilent ? 'without' : 'with'} "Connection: close"`,
};

export interface SlowReaderFault extends ProcessFault<'slow-reader'> {
  readonly delayMicros: Micros;
}

const slowReader: AddedFaultKind<SlowReaderFault> = {
  kind: 'slow-reader',
  family: 'links',
  summary: 'the nodes read their connections late: data arrives joined, and large writes of their peers wait',
  source: 'clients on slow networks; the guide of Node.js to backpressure in streams',
  fields: [NODES_FIELD, { name: 'delayMicros', type: 'micros', description: 'time from the arrival to the read' }],
  needs: 'connections',
  isDrawnOnce: true,
  drawFields(drawing) {
    const delayMicros = drawing.random.int(5, 150) * MILLISECOND;
    return { ...everywhere(drawing), nodes: [drawing.random.pick(allNodes(drawing))], delayMicros };
  },
  inWords: ({ nodes, delayMicros }, namesOf) =>
    `${namesOf(nodes)} reads its connections ${formatDuration(delayMicros)} late`,
};

export type DualStackFault = ProcessFault<'dual-stack'>;

export const dualStack: AddedFaultKind<DualStackFault> = {
  kind: 'dual-stack',
  family: 'links',
  summary: 'host names also have IPv6 addresses, to which the nodes have no route',
  source: 'AAAA records in an IPv4 network; Happy Eyeballs (RFC 8305), the default since Node.js 20',
  fields: [NODES_FIELD],
  needs: 'dns',
  frequency: 'often',
  isDrawnOnce: true,
  drawFields: (drawing) => ({ ...everywhere(drawing) }),
  inWords: ({ nodes }, namesOf) =>
    `lookups of ${namesOf(nodes)} also return an unreachable IPv6 address, so a failed connect is an AggregateError`,
};

function allNodes({ cluster }: FaultDrawing): NodeId[] {
  return Array.from({ length: cluster.nodeCount }, (_, id) => id);
}

/** These faults are traits of an environment, so they last as long as any fault may. */
function everywhere(drawing: FaultDrawing): Omit<ProcessFault<string>, 'kind'> {
  return { nodes: allNodes(drawing), at: 0, until: drawing.cluster.endMicros };
}

export const PROCESS_FAULTS: readonly AddedFaultKind[] = [
  stalls,
  deadConnection,
  noKeepAlive,
  slowReader,
  dualStack,
  slowThreadPool,
];

declare global {
  namespace Barksim {
    interface Faults {
      stalls: StallsFault;
      'slow-thread-pool': SlowThreadPoolFault;
      'dead-connection': DeadConnectionFault;
      'no-keep-alive': NoKeepAliveFault;
      'slow-reader': SlowReaderFault;
      'dual-stack': DualStackFault;
    }
  }
}
