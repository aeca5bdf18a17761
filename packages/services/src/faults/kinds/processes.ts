/** Process faults that are common in production but rare on a laptop. `effects/process-effects.ts` applies them. */
import type { AddedFaultKind } from '@barksim/authoring/internal';
import { formatDuration, NODES_FIELD } from '@barksim/sim-core';

export const PROCESS_FAULTS: readonly AddedFaultKind[] = [
  {
    kind: 'stalls',
    family: 'processes',
    summary: 'time passes inside a handler, between two clock reads',
    source: 'garbage collection pauses; containers that have used up their CPU quota',
    fields: [
      NODES_FIELD,
      {
        name: 'ppm',
        type: 'ppm',
        default: null,
        description: 'probability of a stall when a handler that has already read a clock reads one again',
        details: 'if omitted, some repeated reads of the wall clock stall, at most until the next whole second',
      },
      { name: 'stallMicros', type: 'micros', description: 'length of a stall', details: 'at most one per handler' },
    ],
    needs: 'dates',
    impairs: ({ nodes }) => nodes,
    inWords({ nodes, ppm, stallMicros }, namesOf) {
      const extent = ppm === undefined ? 'between two clock reads' : `for ${formatDuration(stallMicros)}`;
      return `some handlers on ${namesOf(nodes)} stall ${extent}, as in a garbage collection`;
    },
  },
  {
    kind: 'dead-connection',
    family: 'links',
    summary: 'one busy connection dies silently, while new ones work',
    source: 'NAT gateways and load balancers that lose their state; failovers that move an address',
    fields: [
      { name: 'nodes', type: 'targets', description: 'nodes that each lose one outgoing connection' },
      { name: 'peers', type: 'targets', description: 'nodes at the other end' },
      { name: 'occurrence', type: 'count', min: 1, default: 1, description: 'fail on the Nth read or write' },
    ],
    needs: 'connections',
    inWords: ({ nodes, peers }, namesOf) =>
      `one busy connection from ${namesOf(nodes)} to ${namesOf(peers)} will die without an error ` +
      '(only a heartbeat or a timeout that closes it can recover from this)',
  },
  {
    kind: 'no-keep-alive',
    family: 'links',
    summary: 'HTTP/1 servers close the connection after each response',
    source: 'RFC 9112, sections 9.5 and 9.6; proxies that are draining, or that limit requests per connection',
    fields: [
      NODES_FIELD,
      { name: 'isSilent', type: 'flag', default: false, description: 'the response omits `Connection: close`' },
    ],
    needs: 'connections',
    inWords: ({ nodes, isSilent = false }, namesOf) =>
      `each HTTP response from ${namesOf(nodes)} closes its connection, ` +
      `${isSilent ? 'without' : 'with'} "Connection: close"`,
  },
  {
    kind: 'slow-reader',
    family: 'links',
    summary: 'nodes are slow to read from their connections, so chunks are merged and large writes from peers block',
    source: 'clients on slow networks; the Node.js guide to backpressure in streams',
    fields: [NODES_FIELD, { name: 'delayMicros', type: 'micros', description: 'delay before data is read' }],
    needs: 'connections',
    inWords: ({ nodes, delayMicros }, namesOf) =>
      `${namesOf(nodes)} reads its connections ${formatDuration(delayMicros)} late`,
  },
  {
    kind: 'dual-stack',
    family: 'links',
    summary: 'host names also resolve to unreachable IPv6 addresses',
    source: 'AAAA records in an IPv4 network; Happy Eyeballs (RFC 8305), the default since Node.js 20',
    fields: [NODES_FIELD],
    needs: 'dns',
    inWords: ({ nodes }, namesOf) =>
      `DNS lookups on ${namesOf(nodes)} also return an unreachable IPv6 address, ` +
      'so a failed connection throws an AggregateError',
  },
  {
    kind: 'slow-thread-pool',
    family: 'processes',
    summary: 'asynchronous file operations, hashes and compression take longer, while network I/O is unaffected',
    source: 'network file systems; password hashing that ties up all four libuv threads (`UV_THREADPOOL_SIZE`)',
    fields: [NODES_FIELD, { name: 'delayMicros', type: 'micros', description: 'extra time per operation' }],
    needs: 'signals',
    inWords: ({ nodes, delayMicros }, namesOf) =>
      `each asynchronous file operation, hash or compression on ${namesOf(nodes)} ` +
      `takes ${formatDuration(delayMicros)} longer`,
  },
];
