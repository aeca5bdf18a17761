import { expect, test } from 'vitest';
import { ByteWindow } from '../src/gateway/byte-window.ts';
import { FileSystem, type FileEntry } from '../src/gateway/file-system.ts';
import type { RunOperation } from '../src/gateway/operations.ts';
import { MAX_REQUESTS_IN_PROGRESS, RequestLimits } from '../src/gateway/request-limits.ts';

const grant = { name: 'a', permissions: [], path: '/' };

test('a token saves up the requests of at most one second', () => {
  const limits = new RequestLimits();
  const request = (atMillis: number) => () => limits.admit({ ...grant, requestsPerSecond: 2 }, atMillis)();
  for (const atMillis of [0, 0, 500, 9_000, 9_000]) expect(request(atMillis)).not.toThrow();
  expect(request(9_499)).toThrow('too many requests');
});

test('a token has a limited number of requests in progress', () => {
  const limits = new RequestLimits();
  const [finish] = Array.from({ length: MAX_REQUESTS_IN_PROGRESS }, () => limits.admit(grant, 0));
  expect(() => limits.admit(grant, 0)).toThrow('too many requests');
  finish!();
  expect(() => limits.admit(grant, 0)).not.toThrow();
});

test('a write waits until earlier ones have left the window, even by failing', async () => {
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
  const pieces = new FileSystem(run as RunOperation, 'g1', 16).read({ path: '/a', fileId: 1 } as FileEntry, 0, 2e9);
  await pieces.next();
  await new Promise(setImmediate);
  expect(reads).toBe(4);
  await expect(pieces.next()).rejects.toThrow('has changed during the download');
});
