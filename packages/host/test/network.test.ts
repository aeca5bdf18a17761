import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import type { AnyProgram } from '@barksim/sim-core';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { decode } from '../src/encoding.ts';
import { createAuthority, listen, parseAddress, readClusterFile, type Logger, type RealNode } from '../src/index.ts';
import { frameOf, frameReader } from '../src/network/frames.ts';
import { freeAddress, localCluster, startTestNode, temporaryDirectory, until } from './fixtures.ts';

/** Sends its inputs to n2. The state is the data that has arrived. */
const program: AnyProgram = {
  kind: 'relay',
  messageTypes: ['data'],
  timerTypes: ['data'],
  start: () => [],
  onMessage(state, { data }, _, host) {
    host.disk.log('data').append(data);
    state.push(data);
  },
  onTimer: (_, timer, host) => host.send(1, timer),
};

function sendUntil(sender: RealNode, condition: () => boolean): Promise<void> {
  return until(() => {
    sender.input({ type: 'data', data: 'woof' });
    return condition();
  });
}

function collectedLog(): { log: Logger; has: (text: string) => boolean } {
  const lines: string[] = [];
  return { log: (...line) => lines.push(JSON.stringify(line)), has: (text) => lines.join().includes(text) };
}

test('any plain data survives frames that arrive in pieces of any size', SLOW, async () => {
  const values = [
    fc.double(),
    fc.string({ unit: 'binary' }),
    fc.constant(undefined),
    fc.uint8Array().map((bytes) => Buffer.from(bytes)),
  ];
  const plain = fc.anything({
    values,
    withMap: true,
    withSet: true,
    key: fc.constantFrom('$', 'value', '1', '__proto__'),
  });
  const property = fc.property(fc.array(plain), fc.integer({ min: 1, max: 99 }), (sent, size) => {
    const received: unknown[] = [];
    const read = frameReader(1e6, (frame) => received.push(decode(frame)));
    const bytes = Buffer.concat(sent.flatMap(frameOf));
    for (let at = 0; at < bytes.length; at += size) read(bytes.subarray(at, at + size));
    expect(received).toEqual(sent);
  });
  await fc.assert(property, { seed: 1 });
});

test('a node reconnects over TLS after its peer restarts', async () => {
  const cluster = await localCluster(2);
  const issue = await createAuthority();
  const sender = await startTestNode({ cluster, name: 'n1', program, credentials: await issue('n1') });
  for (let boot = 1; boot <= 2; boot += 1) {
    const receiver = await startTestNode({ cluster, name: 'n2', program, credentials: await issue('n2') });
    await sendUntil(sender, () => receiver.state.length > 0);
    expect(receiver.state[0]).toBe('woof');
    await receiver.stop();
  }
});

test('a running node accepts a newly added node whose certificate is from the stored CA', async () => {
  const file = path.join(temporaryDirectory(), 'authority.pem');
  const cluster = await localCluster(3);
  const before = { nodes: cluster.nodes.slice(0, 2) };
  const issue = await createAuthority(file);
  const issueLater = await createAuthority(file);
  const receiver = await startTestNode({ cluster: before, name: 'n2', program, credentials: await issue('n2') });
  const sender = await startTestNode({ cluster, name: 'n3', program, credentials: await issueLater('n3') });
  expect(() => receiver.update({ cluster: { nodes: cluster.nodes.toReversed() } })).toThrow(
    'the node list must still start with n1, n2',
  );
  receiver.update({ cluster });
  await sendUntil(sender, () => receiver.state.length > 0);
});

test.each([
  ['the sender', 'no certificate'],
  ['the sender', 'a certificate of another authority'],
  ['the sender', 'the certificate of another node'],
  ['the sender', 'a certificate with another role'],
  ['the receiver', 'a certificate with another role'],
  ['the receiver', 'a certificate of another authority'],
  ['the receiver', 'the certificate of another node'],
] as const)('no message arrives if %s has %s', async (impostor, kind) => {
  const cluster = await localCluster(3);
  const issue = await createAuthority();
  const forge = await createAuthority();
  const credentials = { n1: await issue('n1'), n2: await issue('n2') };
  const name = impostor === 'the sender' ? 'n1' : 'n2';
  const wrong = {
    'no certificate': { cert: '', key: '' },
    'a certificate of another authority': await forge(name),
    'a certificate with another role': await issue(name, [], 'master'),
    'the certificate of another node': await issue('n3'),
  }[kind];
  credentials[name] = { ...wrong, ca: credentials[name].ca };
  const { log, has } = collectedLog();
  const receiver = await startTestNode({ cluster, name: 'n2', program, credentials: credentials.n2 });
  const sender = await startTestNode({ cluster, name: 'n1', program, credentials: credentials.n1, log });
  await sendUntil(sender, () => has('disconnected') || receiver.state.length > 0);
  expect(receiver.state).toEqual([]);
});

test('nodes from different clusters reject each other, even without TLS', async () => {
  const cluster = await localCluster(2);
  const { log, has } = collectedLog();
  const receiver = await startTestNode({ cluster: { ...cluster, id: 'ours' }, name: 'n2', program, log });
  const sender = await startTestNode({ cluster: { ...cluster, id: 'theirs' }, name: 'n1', program });
  await sendUntil(sender, () => has('n1 has cluster id theirs: expected ours') || receiver.state.length > 0);
  expect(receiver.state).toEqual([]);
});

test.each([false, true])(
  'a refused message is logged, and only the next one arrives (capture: %s)',
  async (hasCapture) => {
    const capture = hasCapture ? { directory: temporaryDirectory(), scenario: 'relay' } : undefined;
    const cluster = await localCluster(2);
    const { log, has } = collectedLog();
    const refusalOf = (message: object): string | undefined => ('data' in message ? undefined : 'no data');
    const receiver = await startTestNode({ cluster, name: 'n2', program, log, refusalOf, capture });
    const sender = await startTestNode({ cluster, name: 'n1', program, capture });
    sender.input({ type: 'data' });
    await sendUntil(sender, () => receiver.state.length > 0);
    expect([receiver.state[0], has('no data')]).toEqual(['woof', true]);
  },
);

test('a node without TLS rejects non-loopback addresses', async () => {
  const cluster = { nodes: [{ name: 'n1', address: '192.0.2.1:7000' }] };
  await expect(startTestNode({ cluster, name: 'n1', program })).rejects.toThrow('without TLS, only loopback addresses');
  const local = { cluster: await localCluster(1), name: 'n1', program, listen: '0.0.0.0:7000' };
  await expect(startTestNode(local)).rejects.toThrow('without TLS, only loopback addresses');
});

test('a node closes a connection that sends garbage', async () => {
  const cluster = await localCluster(1);
  const { log, has } = collectedLog();
  await startTestNode({ cluster, name: 'n1', program, log });
  const socket = net.connect(parseAddress(cluster.nodes[0]!.address)).resume();
  socket.write('GET / HTTP/1.1\r\n');
  await until(() => socket.closed);
  expect(has('expected at most')).toBe(true);
});

test('messages to a node that is not reading are dropped and counted in the metrics', async () => {
  const [first, second] = (await localCluster(2)).nodes;
  const deaf = net.createServer({ pauseOnConnect: true }, (socket) => socket.unref());
  await listen(deaf, second!.address);
  onTestFinished(() => void deaf.close());
  const metrics = await freeAddress();
  const cluster = { nodes: [{ ...first!, metrics }, second!] };
  const sender = await startTestNode({ cluster, name: 'n1', program, limits: { maxQueuedBytes: 2e6 } });
  for (let i = 0; i < 100; i += 1) {
    sender.input({ type: 'data', data: Buffer.alloc(1e6) });
    await new Promise(setImmediate);
  }
  const text = await (await fetch(`http://${metrics}/metrics`)).text();
  expect(text).toContain('barksim_messages_sent_total{type="data"} 100');
  expect(text).toMatch(/barksim_messages_dropped_total\{reason="queue-full"\} [5-9]\d/);
});

test('a node stops reading until its disk has caught up, and loses nothing', async () => {
  const cluster = await localCluster(2);
  const receiver = await startTestNode({ cluster, name: 'n2', program, limits: { maxUnsyncedBytes: 1 } });
  const sender = await startTestNode({ cluster, name: 'n1', program });
  for (let i = 0; i < 10; i += 1) sender.input({ type: 'data', data: Buffer.alloc(200_000) });
  await until(() => receiver.state.length === 10);
  expect(await receiver.metrics.registry.metrics()).toMatch(/barksim_sync_seconds_count (9|10)\n/);
});

test.each([
  ['{', 'JSON'],
  ['{}', 'nodes is missing; expected a list'],
  ['{"nodes":[{"name":"../a","address":"a:1"}]}', 'a unique name'],
  ['{"nodes":[{"name":"a","address":"a"}]}', 'expected host and port'],
])('the cluster file %s is refused', (text, reason) => {
  const file = path.join(temporaryDirectory(), 'cluster.json');
  fs.writeFileSync(file, text);
  expect(() => readClusterFile(file)).toThrow(reason);
});
