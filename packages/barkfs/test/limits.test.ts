import net from 'node:net';
import { expect, test } from 'vitest';
import { ByteWindow } from '../src/files/byte-window.ts';
import { Connections } from '../src/gateway/connections.ts';
import { FileSystem, type FileEntry } from '../src/files/file-system.ts';
import { HttpError } from '../src/http-error.ts';
import type { RunOperation } from '../src/files/operations.ts';
import { MAX_REQUESTS_IN_PROGRESS, RequestLimits } from '../src/access/request-limits.ts';

const options = { chunkBytes: 16, operationTimeoutMicros: 60e6 };
const grant = { name: 'a', permissions: [], path: '/' };

test('a token can burst at most one second of requests', () => {
  const limits = new RequestLimits();
  const request = (atMillis: number) => () => limits.admit({ ...grant, requestsPerSecond: 2 }, atMillis)();
  for (const atMillis of [0, 0, 500, 9_000, 9_000]) expect(request(atMillis)).not.toThrow();
  expect(request(9_499)).toThrow('too many requests');
});

test('a token has a limited number of concurrent requests', () => {
  const limits = new RequestLimits();
  const [finish] = Array.from({ length: MAX_REQUESTS_IN_PROGRESS }, () => limits.admit(grant, 0));
  expect(() => limits.admit(grant, 0)).toThrow('too many requests');
  finish!();
  expect(() => limits.admit(grant, 0)).not.toThrow();
});

test('a write waits until earlier ones have left the window, even if they failed', async () => {
  const window = new ByteWindow(10);
  const started: (() => void)[] = [];
  for (const bytes of [5, 5, 5, 5])
    window.use(bytes, () => new Promise((_, fail) => started.push(fail))).catch(() => undefined);
  for (const expected of [2, 3]) {
    await new Promise(setImmediate);
    expect(started).toHaveLength(expected);
    started[0]!();
  }
});

test('a download reads only a few pieces ahead, and fails if the file is replaced', async () => {
  let reads = 0;
  const run = async (): Promise<unknown> => ({ fileId: (reads += 1), data: 'woof' });
  const pieces = new FileSystem(run as RunOperation, 'g1', options).read(
    { path: '/a', fileId: 1 } as FileEntry,
    0,
    2e9,
  );
  await pieces.next();
  await new Promise(setImmediate);
  expect(reads).toBe(4);
  await expect(pieces.next()).rejects.toThrow('changed during the download');
});

test('each entry of a copied tree delays the next copy, even if both were admitted together', async () => {
  const limits = new RequestLimits();
  const copy = (atMillis: number): Promise<void> =>
    limits.copyTree(
      { ...grant, requestsPerSecond: 50 },
      () => atMillis,
      async () => 500,
    );
  await expect(Promise.all([copy(0), copy(0)])).rejects.toMatchObject({
    status: 429,
    headers: { 'retry-after': '10' },
  });
  await expect(copy(10_000)).resolves.toBeUndefined();
});

test('a new connection evicts an unauthenticated one, then an idle one, but never a busy one', () => {
  const connections = new Connections(3);
  let remotePort = 0;
  const connect = (): net.Socket => {
    const socket = Object.defineProperty(new net.Socket(), 'remotePort', { value: (remotePort += 1) });
    connections.add(socket);
    return socket;
  };
  const busy = connect();
  const idle = connect();
  const anonymous = connect();
  connections.protect(busy);
  connections.protect(idle)();
  connections.protect(connect());
  expect([idle.destroyed, anonymous.destroyed]).toEqual([false, true]);
  connections.protect(connect());
  expect([idle.destroyed, connect().destroyed, busy.destroyed]).toEqual([true, true, false]);
});

test('a listing includes files with no intact replica, without waiting long for each', async () => {
  const names = Array.from({ length: 100 }, (_, number) => String(number));
  const timeouts: number[] = [];
  const run = async ({ f, withoutSize, timeoutMicros }: any): Promise<unknown> => {
    if (f === 'list') return { names };
    if (withoutSize === true) return { kind: 'file', size: 0 };
    timeouts.push(timeoutMicros);
    throw new HttpError(503, 'the cluster is not responding');
  };
  const entries = await new FileSystem(run as RunOperation, 'g1', options).list('/');
  expect(entries).toEqual(names.map((name) => ({ kind: 'file', path: `/${name}`, size: undefined })));
  expect([timeouts[0], timeouts.at(-1)]).toEqual([10e6, 0.5e6]);
});
