import { expect, test } from 'vitest';
import { Locks, type Lock } from '../src/webdav/locks.ts';

const LOCK: Lock = {
  token: 'first',
  client: 'rex',
  owner: '',
  path: '/a/b',
  isDeep: false,
  isShared: false,
  expiresAtMillis: Infinity,
};

function locksWith(...changes: Partial<Lock>[]): Locks {
  const locks = new Locks();
  for (const change of changes) locks.add({ ...LOCK, ...change });
  return locks;
}

test.each([
  [{ isShared: true }, { isShared: true }],
  [{ expiresAtMillis: 0 }, {}],
  [{}, { path: '/a' }],
  [{}, { path: '/a/b/c' }],
  [{ isDeep: true }, { path: '/a/bc', isDeep: true }],
])('a lock on /a/b with %j is compatible with one with %j', (first, second) => {
  expect(() => locksWith(first, second)).not.toThrow();
});

test.each([
  [{ isShared: true }, {}],
  [{}, { isShared: true }],
  [{}, { path: '/a', isDeep: true }],
  [{ isDeep: true }, { path: '/a/b/c' }],
])('a lock on /a/b with %j conflicts with one with %j', (first, second) => {
  expect(() => locksWith(first, second)).toThrow('is locked');
});

test.each(['/a', '/a/b', '/a/b/c'])('replacing %s needs one of the shared locks on /a/b', (path) => {
  const locks = locksWith({ isShared: true }, { isShared: true, token: 'second' });
  expect(() => locks.check(path, () => false)).toThrow('/a/b is locked');
  expect(() => locks.check(path, ({ token }) => token === 'second')).not.toThrow();
});
