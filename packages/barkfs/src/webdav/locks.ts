/**
 * Write locks (RFC 4918 §6, §7), without which some clients only mount a server read-only. Each gateway keeps its locks
 * in memory, so other gateways can't see them and they don't survive a restart.
 */
import { posix } from 'node:path';
import { HttpError } from '../http-error.ts';
import { encodePath, isWithin } from '../files/paths.ts';
import { element, textNode } from './xml.ts';

const MAX_LOCKS_PER_CLIENT = 1_000;
/** The maximum number of shared locks on a path. It is low because a directory listing repeats them for each file. */
const MAX_SHARED_LOCKS = 32;
const MAX_OWNER_LENGTH = 1_024;

export interface Lock {
  readonly token: string;
  /** The name of the access token that created the lock. Requests with any other token can't use the lock. */
  readonly client: string;
  readonly owner: string;
  readonly path: string;
  readonly isDeep: boolean;
  readonly isShared: boolean;
  expiresAtMillis: number;
}

export class Locks {
  #locks: Lock[] = [];

  /** Returns the locks that protect a path. If `isDeep` is set, includes locks on its descendants. */
  on(path: string, isDeep = false): Lock[] {
    this.removeWhere((lock) => lock.expiresAtMillis <= performance.now());
    return this.#locks.filter(
      (lock) =>
        lock.path === path || (lock.isDeep && isWithin(path, lock.path)) || (isDeep && isWithin(lock.path, path)),
    );
  }

  add(lock: Lock): void {
    if (lock.owner.length > MAX_OWNER_LENGTH)
      throw new HttpError(413, `the lock owner is too long: expected at most ${MAX_OWNER_LENGTH} characters`);
    const others = this.on(lock.path, lock.isDeep);
    if (others.length >= MAX_SHARED_LOCKS || others.some((other) => !other.isShared || !lock.isShared))
      throw new HttpError(423, `${lock.path} is locked`);
    if (this.#locks.filter(({ client }) => client === lock.client).length >= MAX_LOCKS_PER_CLIENT)
      throw new HttpError(429, `too many locks: expected at most ${MAX_LOCKS_PER_CLIENT}`);
    this.#locks.push(lock);
  }

  removeWhere(matches: (lock: Lock) => boolean): void {
    this.#locks = this.#locks.filter((lock) => !matches(lock));
  }

  /** Throws if the path, its descendants or its parent directory are locked and the client doesn't hold the lock. */
  check(path: string, isHeld: (lock: Lock) => boolean): void {
    const locks = [...this.on(path, true), ...this.on(posix.dirname(path))];
    const foreign = locks.find((lock) => !this.on(lock.path).some(isHeld));
    if (foreign !== undefined) throw new HttpError(423, `${foreign.path} is locked`);
  }
}

export function describeLock({ token, owner, path, isDeep, isShared, expiresAtMillis }: Lock): string {
  return element(
    'activelock',
    describeLockKind(isShared),
    element('depth', isDeep ? 'infinity' : '0'),
    element('owner', textNode(owner)),
    element('timeout', `Second-${Math.ceil((expiresAtMillis - performance.now()) / 1_000)}`),
    element('locktoken', element('href', token)),
    element('lockroot', element('href', encodePath(path))),
  );
}

export function describeLockKind(isShared: boolean): string {
  return element('lockscope', element(isShared ? 'shared' : 'exclusive')) + element('locktype', element('write'));
}
