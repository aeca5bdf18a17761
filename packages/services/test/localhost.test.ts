import { defineScenario, program } from '@barksim/authoring';
import {
  callFromEventLoop,
  NO_FAULTS,
  runSeed,
  SeededStreams,
  SECOND,
  type Fault,
  type RunReport,
} from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { processOf } from './support/run-programs.ts';

const PORTS = { 5001: 'n1', 5002: 'n2', 5003: 'n3' };

/** Each program defines `serve(port)` and `ask(port)`. `ask` returns the server's name and the address that it saw. */
const TRANSPORTS = {
  TCP: `
    import net from 'node:net';
    const serve = (port) =>
      net.createServer((socket) => socket.on('error', () => {}).end(reply(socket.remoteAddress)))
        .listen(port, '127.0.0.1');
    const ask = (port) => text(net.connect(port));`,
  HTTP: `
    import http from 'node:http';
    const serve = (port) =>
      http.createServer(({ socket }, response) => response.end(reply(socket.remoteAddress))).listen(port, 'localhost');
    const ask = async (port) => (await fetch('http://localhost:' + port)).text();`,
  'HTTP/2': `
    import http2 from 'node:http2';
    const serve = (port) =>
      http2.createServer(({ socket }, response) => response.end(reply(socket.remoteAddress))).listen(port);
    const ask = (port) => text(http2.connect('http://[::1]:' + port).on('error', () => {}).request());`,
  'UDP from a chosen port': `
    import dgram from 'node:dgram';
    function serve(port) {
      const socket = dgram.createSocket('udp4').bind(port, '127.0.0.1');
      socket.on('message', (_, from) => socket.send(reply(from.address), from.port, from.address));
    }
    const ask = (port) => new Promise((resolve) => {
      const socket = dgram.createSocket('udp4').on('message', (data) => resolve(String(data)));
      socket.bind(0, '127.0.0.1', () => socket.connect(port, 'localhost', () => socket.send('?')));
    });`,
};

/** After a second, each node queries all three ports and prints the replies that arrive within 100 ms. */
function serverWith(transport: string): ReturnType<typeof processOf> {
  const source = `
    import { hostname } from 'node:os';
    import { text } from 'node:stream/consumers';
    import { setTimeout as sleep } from 'node:timers/promises';
    const reply = (address) => hostname() + '@' + address;
    ${transport}
    serve(Number(process.argv[2]));
    await sleep(1000);
    const replies = [5001, 5002, 5003].map((port) => Promise.race([ask(port).catch(() => '-'), sleep(100, '-')]));
    console.log((await Promise.all(replies)).join(' ').replaceAll('@127.0.0.1', ''));`;
  return processOf('server', source, { args: ({ index }) => [String(5001 + index)] });
}

interface Cluster {
  readonly localhost?: Record<number, string>;
  readonly faults?: Fault[];
  readonly count?: number;
}

async function run(
  transport: string,
  { localhost, faults = [], count = 3 }: Cluster,
): Promise<{ report: RunReport; printed: Record<string, string> }> {
  const server = serverWith(transport);
  const scenario = defineScenario({
    name: 'cluster',
    // Other seeds have all three nodes.
    settings: (random) => random.int(count, 3),
    nodes: (size) => ({ n: [size, server] }),
    ...(localhost && { localhost }),
    faults,
    duration: '2s',
    rules: { disable: ['process/calls-end', 'process/no-leak'] },
  });
  const printed: Record<string, string> = {};
  const report = await callFromEventLoop(() =>
    runSeed(scenario, NO_FAULTS, {
      plan: { ...scenario.drawWithoutFaults!(new SeededStreams(NO_FAULTS)), settings: count },
      trace({ kind, type, node, data }) {
        if (kind === 'note' && type !== 'detail') printed[node!] = String(data).replace(/ \(.*/, '');
      },
    }),
  );
  return { report, printed };
}

describe.each(Object.entries(TRANSPORTS))('%s', (_name, transport) => {
  it('reaches the node that owns each port, and both ends see localhost', async () => {
    const { report, printed } = await run(transport, { localhost: PORTS });
    expect(printed).toEqual({ n1: 'n1 n2 n3', n2: 'n1 n2 n3', n3: 'n1 n2 n3' });
    expect([...report.violations, ...report.remarks]).toEqual([]);
  });

  it('does not cross a partition', async () => {
    const partition: Fault = { kind: 'partition', groups: [[0], [1, 2]], at: SECOND / 2, until: 1.2 * SECOND };
    const { printed } = await run(transport, { localhost: PORTS, faults: [partition] });
    expect(printed).toEqual({ n1: 'n1 - -', n2: '- n2 n3', n3: '- n2 n3' });
  });

  it('stays on its own node without the option, and a warning suggests adding it', async () => {
    const { report, printed } = await run(transport, {});
    expect(printed).toEqual({ n1: 'n1 - -', n2: '- n2 -', n3: '- - n3' });
    expect(report.remarks[0]?.seen).toContain("localhost: { 5001: 'n1', 5002: 'n2', 5003: 'n3' }");
  });
});

it('a warning suggests the right node for a misassigned port', async () => {
  const { report } = await run(TRANSPORTS.TCP, { localhost: { ...PORTS, 5003: 'n2' } });
  expect(report.remarks[0]?.seen).toMatch(
    /^localhost:5003 is routed to n2, but n3 is the node listening.*5003: 'n3' }$/,
  );
});

it('a port is closed if its node is not in the run', async () => {
  const { printed } = await run(TRANSPORTS.TCP, { localhost: PORTS, count: 2 });
  expect(printed).toEqual({ n1: 'n1 n2 -', n2: 'n1 n2 -' });
});

it.each([
  [[5001], /`localhost` .*; expected node names by port/],
  [{ n1: 5001 }, /`localhost` .*; expected node names by port/],
  [{ 5001: 'server' }, /unknown node 'server' for port 5001 of `localhost`/],
  [{ 5001: 'machine' }, /`localhost` points to machine, which has no ports/],
])('rejects %j', (localhost, message) => {
  const nodes = { n: [3, serverWith(TRANSPORTS.TCP)], machine: program({ start: () => ({}) }) } as const;
  expect(() => defineScenario({ name: 'cluster', nodes, localhost: localhost as never })).toThrow(message);
});
