/**
 * The faults that a process meets in production, and seldom on a laptop. `effects/process-effects.ts` carries them out.
 */
import type { AddedFaultKind } from '@barksim/authoring/internal';
import { formatDuration, NODES_FIELD, type ProgramFaultKind } from '@barksim/sim-core';

const stalls: AddedFaultKind<'stalls'> = {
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
  impairs: ({ nodes }) => nodes,
  inWords: ({ nodes, ppm, stallMicros }, namesOf) =>
    `some handlers of ${namesOf(nodes)} stall ${ppm === undefined ? 'between two readings of the date' : `for ${formatDuration(stallMicros)}`}, as in a garbage collection`,
};

const slowThreadPool: AddedFaultKind<'slow-thread-pool'> = {
  kind: 'slow-thread-pool',
  family: 'processes',
  summary: 'asynchronous file operations, hashes and compression take longer, while the network goes on',
  source: 'network file systems; the four threads of libuv behind password hashes (`UV_THREADPOOL_SIZE`)',
  fields: [NODES_FIELD, { name: 'delayMicros', type: 'micros', description: 'extra time of each operation' }],
  needs: 'signals',
  inWords: ({ nodes, delayMicros }, namesOf) =>
    `each asynchronous file operation, hash or compression of ${namesOf(nodes)} takes ${formatDuration(delayMicros)} longer`,
};

const deadConnection: AddedFaultKind<'dead-connection'> = {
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
  inWords: ({ nodes, peers }, namesOf) =>
    `one busy connection from ${namesOf(nodes)} to ${namesOf(peers)} dies without an error, which only a heartbeat or a timeout that closes it can repair; it dies at some time from now`,
};

const noKeepAlive: AddedFaultKind<'no-keep-alive'> = {
  kind: 'no-keep-alive',
  family: 'links',
  summary: 'HTTP/1 servers close the connection after each response',
  source: 'RFC 9112, sections 9.5 and 9.6; proxies that drain, or limit the requests of a connection',
  fields: [
    NODES_FIELD,
    { name: 'isSilent', type: 'flag', default: false, description: 'the response lacks `Connection: close`' },
  ],
  needs: 'connections',
  inWords: ({ nodes, isSilent = false }, namesOf) =>
    `each HTTP response of ${namesOf(nodes)} closes its connection, ${isSilent ? 'without' : 'with'} "Connection: close"`,
};

const slowReader: AddedFaultKind<'slow-reader'> = {
  kind: 'slow-reader',
  family: 'links',
  summary: 'the nodes read their connections late: data arrives joined, and large writes of their peers wait',
  source: 'clients on slow networks; the guide of Node.js to backpressure in streams',
  fields: [NODES_FIELD, { name: 'delayMicros', type: 'micros', description: 'time from the arrival to the read' }],
  needs: 'connections',
  inWords: ({ nodes, delayMicros }, namesOf) =>
    `${namesOf(nodes)} reads its connections ${formatDuration(delayMicros)} late`,
};

const dualStack: AddedFaultKind<'dual-stack'> = {
  kind: 'dual-stack',
  family: 'links',
  summary: 'host names also have IPv6 addresses, to which the nodes have no route',
  source: 'AAAA records in an IPv4 network; Happy Eyeballs (RFC 8305), the default since Node.js 20',
  fields: [NODES_FIELD],
  needs: 'dns',
  inWords: ({ nodes }, namesOf) =>
    `lookups of ${namesOf(nodes)} also return an unreachable IPv6 address, so a failed connect is an AggregateError`,
};

export const PROCESS_FAULTS: readonly ProgramFaultKind[] = [
  stalls,
  deadConnection,
  noKeepAlive,
  slowReader,
  dualStack,
  slowThreadPool,
];
