/** HTTP/2 between nodes, with faults. `like-node/http2` compares the API's events with Node.js. */
import { describe, expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { runPrograms } from '../support/run-programs.ts';

const SERVICE = `
  import grpc from '@grpc/grpc-js';
  const [write, read] = [(value) => Buffer.from(JSON.stringify(value)), (bytes) => JSON.parse(bytes)];
  const method = (name, requestStream, responseStream) => [name, {
    path: '/numbers/' + name, requestStream, responseStream,
    requestSerialize: write, responseSerialize: write, requestDeserialize: read, responseDeserialize: read,
  }];
  const service = Object.fromEntries([
    method('delay', false, false), method('count', false, true),
      method('sum', true, false), method('double', true, true),
  ]);
`;

const SERVER = `${SERVICE}
  const server = new grpc.Server();
  server.addService(service, {
    delay(call, reply) {
      const timer = setTimeout(() => reply(null, call.request), call.request);
      call.on('cancelled', () => clearTimeout(timer));
    },
    count(call) {
      for (let number = 1; number <= call.request; number += 1) call.write(number);
      call.end();
    },
    sum: async (call, reply) => reply(null, await call.reduce((sum, number) => sum + number, 0)),
    double: (call) => call.on('data', (number) => call.write(2 * number)).on('end', () => call.end()),
  });
  server.bindAsync('0.0.0.0:50051', grpc.ServerCredentials.createInsecure(), () => {});
`;

const CLIENT = `${SERVICE}
  import { setTimeout as sleep } from 'node:timers/promises';
  const options = { 'grpc.keepalive_time_ms': 1000, 'grpc.keepalive_timeout_ms': 500 };
  const client = new (grpc.makeGenericClientConstructor(service))(
    'server:50051', grpc.credentials.createInsecure(), options);
  const delay = (millis, options = {}, onCall) => new Promise((resolve) => {
    const call = client.delay(millis, options, (error, value) => resolve(error ? grpc.status[error.code] : value));
    onCall?.(call);
  });
`;

async function runClient(client: string, options: Parameters<typeof runPrograms>[1] = {}, server = '') {
  const { report, output } = await runPrograms(
    { server: SERVER + server, client: CLIENT + client },
    { waitFor: ({ peers }) => (peers.includes('client') ? ['server:50051'] : []), ...options },
  );
  expect(report.violations).toEqual([]);
  return [...output['client']!, ...output['server']!];
}

describe('gRPC', () => {
  it('supports unary calls, streams, deadlines and cancellation', async () => {
    const output = await runClient(`
      console.log(await delay(5), (await client.count(3).toArray()).join());
      console.log(await new Promise((resolve) => {
        const call = client.sum((_, sum) => resolve(sum)); call.write(1); call.end(2); }));
      const both = client.double();
      both.write(4);
      both.once('data', (number) => both.end(number));
      console.log((await both.toArray()).join());
      console.log(await delay(900, { deadline: Date.now() + 100 }),
        await delay(900, {}, (call) => setTimeout(() => call.cancel(), 50)));
    `);
    expect(output).toEqual(['5 1,2,3', '3', '8,16', 'DEADLINE_EXCEEDED CANCELLED']);
  });

  it('detects a dead server with pings, and reconnects after it restarts', async () => {
    const output = await runClient(`console.log(await delay(60000)); await sleep(5000); console.log(await delay(1));`, {
      faults: [{ kind: 'crash', nodes: [0], at: 1.5 * SECOND, until: 3.5 * SECOND }],
    });
    expect(output).toEqual(['UNAVAILABLE', '1']);
  });

  it('finishes in-flight calls during a graceful shutdown', async () => {
    const shutdown = `setTimeout(() => server.tryShutdown(() => console.log('down')), 500);`;
    expect(await runClient(`console.log(await delay(900), await delay(1));`, {}, shutdown)).toEqual([
      '900 UNAVAILABLE',
      'down',
    ]);
  });
});
