import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { Client } from 'memjs';
import { afterAll, expect, it } from 'vitest';
import { startMemcached } from '../../src/memcached/server.ts';
import { repeatTranscript } from '../transcript.ts';

const server = startMemcached({ port: 0 });
const port = Number(process.env['MEMCACHED_PORT'] ?? (server.address() as AddressInfo).port);
afterAll(() => server.close());

const TRANSCRIPT = new URL('transcript.txt', import.meta.url);

it('replies like memcached 1.6 in the text protocol', async () => {
  const transcript = await repeatTranscript(TRANSCRIPT, port, {
    // The second request does nothing. Its reply ends that of the first one.
    encode: (request) => `${request.replaceAll('\\r\\n', '\r\n')}\r\nmn\r\n`,
    isComplete: (reply) => reply.endsWith('MN\r\n'),
  });
  await expect(transcript.replaceAll(/ MN$/gm, '')).toMatchFileSnapshot(fileURLToPath(TRANSCRIPT));
});

it('serves memjs, which uses the binary protocol', async () => {
  const client = Client.create(`127.0.0.1:${port}`);
  expect(await client.set('a', 'text', { expires: 100 })).toBe(true);
  expect(String((await client.get('a')).value)).toBe('text');
  expect((await client.get('missing')).value).toBeNull();
  expect(await client.add('a', 'other', {})).toBe(false);
  expect((await client.increment('n', 5, { initial: 1 })).value).toBe(1);
  expect((await client.increment('n', 5, { initial: 1 })).value).toBe(6);
  expect((await client.decrement('n', 10, {})).value).toBe(0);
  expect(await client.append('a', '!')).toBe(true);
  expect(String((await client.get('a')).value)).toBe('text!');
  expect(await client.delete('a')).toBe(true);
  expect(await client.delete('a')).toBe(false);
  client.close();
});
