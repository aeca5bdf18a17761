/** Decisions of the register store. A known bug replaces one of them. */
import { extendChecksum } from '@barksim/authoring/nodes';
import type { StoredRegister } from './messages.ts';

export function checksumOf({ key, stamp, text }: Omit<StoredRegister, 'checksum'>): number {
  return extendChecksum(0, `${key} ${stamp.count} ${stamp.nonce} ${text}`);
}

/** Whether the value was written for this register. Detects corrupt and misdirected writes. */
function isSound(stored: StoredRegister, key: number): boolean {
  return stored.key === key && stored.checksum === checksumOf(stored);
}

/**
 * Returns the size of a quorum. Any two quorums must share more than `mostForgetful` replicas. Without forgetful
 * replicas, this is a majority (Attiya, Bar-Noy and Dolev, 1995). Otherwise it is a dissemination quorum (Malkhi and
 * Reiter, Byzantine Quorum Systems, 1998).
 */
function quorumSize(replicaCount: number, mostForgetful: number): number {
  return Math.floor((replicaCount + mostForgetful) / 2) + 1;
}

export const correctRegisterRules = { isSound, quorumSize };

export type RegisterRules = typeof correctRegisterRules;
