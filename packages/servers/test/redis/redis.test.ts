import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import type { AddressInfo } from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { Redis } from 'ioredis';
import { createClient, WatchError } from 'redis';
import { afterAll, describe, expect, it } from 'vitest';
import { startRedis } from '../../src/redis/server.ts';
import { needRedis } from '../installed-servers.ts';
import { repeatTranscript } from '../transcript.ts';

const server = startRedis({ port: 0, persistence: 'never' });
const port = (server.address() as AddressInfo).port;
afterAll(() => server.close());

const TRANSCRIPT = new URL('transcript.txt', import.meta.url);

/** Returns the position after the reply that starts at `at`, or undefined if it is incomplete. */
function endOfReply(text: string, at: number): number | undefined {
  const lineEnd = text.indexOf('\r\n', at);
  if (lineEnd === -1) return undefined;
  const length = Number(text.slice(at + 1, lineEnd));
  if (text[at] === '$' && length >= 0) return text.length < lineEnd + length + 4 ? undefined : lineEnd + length + 4;
  let end: number | undefined = lineEnd + 2;
  for (let item = 0; text[at] === '*' && item < length && end !== undefined; item += 1) end = endOfReply(text, end);
  return end;
}

function repeatAt(address: number | string): Promise<string> {
  return repeatTranscript(TRANSCRIPT, address, {
    encode(request) {
      const words = (request.match(/"[^"]*"|\S+/g) ?? []).map((word) =>
        word.replace(/^"(.*)"$/, '$1').replaceAll('\\x22', '"'),
      );
      return `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
    },
    isComplete: (reply) => endOfReply(reply, 0) !== undefined,
  });
}

it('gives the replies of the transcript', async () => {
  await expect(await repeatAt(port)).toMatchFileSnapshot(fileURLToPath(TRANSCRIPT));
});

it('differs from the real Redis only in the hint for an unknown command', async (context) => {
  const { binary } = needRedis(context);
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-redis-'));
  const real = spawn(binary, ['--port', '0', '--unixsocket', 'socket', '--save', ''], { cwd: directory });
  context.onTestFinished(async () => {
    if (real.kill('SIGKILL')) await once(real, 'exit');
    fs.rmSync(directory, { recursive: true });
  });
  await new Promise((resolve, reject) => {
    real.on('exit', () => reject(new Error('Redis has ended')));
    real.stdout.on('data', (bytes) => /ready to accept/i.test(String(bytes)) && resolve(undefined));
  });
  const ofModel = fs.readFileSync(TRANSCRIPT, 'utf8').replace(/ \(barksim's model of Redis lacks it.*/, '');
  expect(await repeatAt(path.join(directory, 'socket'))).toBe(ofModel);
});

describe('ioredis', () => {
  it('pipelines, subscribes, scans, and runs scripts and transactions', async () => {
    const redis = new Redis(port);
    const subscriber = new Redis(port);
    const message = new Promise((resolve) => {
      subscriber.on('pmessage', (...args) => resolve(args));
    });
    await subscriber.psubscribe('news.*');
    await redis.publish('news.today', 'hello');
    expect(await message).toEqual(['news.*', 'news.today', 'hello']);

    await redis.mset(Object.fromEntries(Array.from({ length: 100 }, (_, at) => [`key:${at}`, at])));
    const keys: string[] = [];
    for await (const page of redis.scanStream({ match: 'key:*', count: 7 })) keys.push(...(page as string[]));
    expect(new Set(keys).size).toBe(100);

    redis.defineCommand('take', { numberOfKeys: 1, lua: `return redis.call('LPOP', KEYS[1]) .. ARGV[1]` });
    await redis.rpush('queue', 'a');
    expect(await (redis as any).take('queue', '!')).toBe('a!');
    expect(await redis.multi().set('a', 'ä').getBuffer('a').exec()).toEqual([
      [null, 'OK'],
      [null, Buffer.from('ä')],
    ]);
    redis.disconnect();
    subscriber.disconnect();
  });
});

describe('redis', () => {
  it('gets maps and numbers in RESP3, and waits for elements', async () => {
    const client = createClient({ RESP: 3, url: `redis://127.0.0.1:${port}` });
    const other = client.duplicate();
    await Promise.all([client.connect(), other.connect()]);
    const element = other.blPop(['first', 'second'], 5);
    await client.rPush('second', 'b');
    expect(await element).toEqual({ key: 'second', element: 'b' });

    await client.hSet('dog', { name: 'Rex', age: '5' });
    expect({ ...(await client.hGetAll('dog')) }).toEqual({ name: 'Rex', age: '5' });
    await client.zAdd('scores', [{ value: 'a', score: 1.5 }]);
    expect(await client.zRangeWithScores('scores', 0, -1)).toEqual([{ value: 'a', score: 1.5 }]);

    await client.watch('dog');
    await other.hSet('dog', 'age', '6');
    await expect(client.multi().hGet('dog', 'age').exec()).rejects.toThrow(WatchError);
    await Promise.all([client.close(), other.close()]);
  });
});
