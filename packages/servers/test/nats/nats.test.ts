/** These tests also pass with the original server: `NATS_PORT=4222 npx vitest run servers/nats`. */
import type { AddressInfo } from 'node:net';
import { connect, headers, type Msg, type NatsConnection, type Subscription } from '@nats-io/transport-node';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startNats } from '../../src/nats/server.ts';

const server = startNats({ port: 0 });
const port = Number(process.env['NATS_PORT'] ?? (server.address() as AddressInfo).port);
let [first, second] = [] as unknown as [NatsConnection, NatsConnection];
beforeAll(async () => {
  [first, second] = await Promise.all([connect({ port }), connect({ port, noEcho: true })]);
});
afterAll(async () => {
  await Promise.all([first.close(), second.close()]);
  server.close();
});

async function texts(subscription: Subscription): Promise<readonly string[]> {
  const messages: Msg[] = [];
  for await (const message of subscription) messages.push(message);
  return messages.map((message) => `${message.subject} ${message.string()}`);
}

it('delivers to subjects with wildcards', async () => {
  const [all, one] = [texts(first.subscribe('news.>', { max: 3 })), texts(first.subscribe('news.*', { max: 2 }))];
  await first.flush();
  for (const subject of ['news', 'news.a', 'news.a.b', 'news.c']) second.publish(subject, 'x');
  expect(await all).toEqual(['news.a x', 'news.a.b x', 'news.c x']);
  expect(await one).toEqual(['news.a x', 'news.c x']);
});

it('delivers to one member of each queue group', async () => {
  const counts = { a: 0, b: 0, other: 0 };
  const subscriptions = Object.keys(counts).map((name) =>
    (name === 'other' ? second : first).subscribe('jobs', {
      queue: name === 'other' ? 'others' : 'workers',
      callback() {
        counts[name as keyof typeof counts] += 1;
      },
    }),
  );
  await Promise.all([first.flush(), second.flush()]);
  for (let job = 0; job < 40; job += 1) first.publish('jobs');
  await Promise.all([first.flush(), second.flush()]);
  expect(counts.a + counts.b).toBe(40);
  expect(counts.a).toBeGreaterThan(0);
  expect(counts.b).toBeGreaterThan(0);
  expect(counts.other).toBe(40);
  for (const subscription of subscriptions) subscription.unsubscribe();
});

it('carries requests, replies and headers, and reports that there are no responders', async () => {
  const subscription = first.subscribe('double', {
    callback: (_error, message) => {
      message.respond(String(Number(message.string()) * 2), { headers: message.headers! });
    },
  });
  await first.flush();
  const head = headers();
  head.set('Trace', 'abc');
  const reply = await second.request('double', '21', { headers: head, timeout: 1_000 });
  expect([reply.string(), reply.headers?.get('Trace')]).toEqual(['42', 'abc']);
  subscription.unsubscribe();
  await first.flush();
  await expect(second.request('double', '1', { timeout: 1_000 })).rejects.toThrow('no responders');
});

it('does not return messages to a client that wants no echo', async () => {
  const received = texts(second.subscribe('echo', { max: 1 }));
  second.publish('echo', 'mine');
  await second.flush();
  first.publish('echo', 'yours');
  expect(await received).toEqual(['echo yours']);
});
