/**
 * A plan names calls and routes, whose paths may contain a credential. A masked name ends in a hash of the real one,
 * so that a replay can still tell it from other names of the same length.
 */
import { digest } from '../fingerprint/digest.ts';

const TAG = / #[\da-f]{8}$/;

function tagOf(name: string): string {
  return ` #${(digest(name) >>> 0).toString(16).padStart(8, '0')}`;
}

/** Returns the name to store in a plan. It's unchanged if it has no credential, or is already masked. */
export function maskName(name: string, mask: (text: string) => string): string {
  const masked = TAG.test(name) ? name : mask(name);
  return masked === name ? name : masked + tagOf(name);
}

/** Whether a name from a plan, masked or not, stands for this real one. */
export function standsFor(stored: string | undefined, name: string): boolean {
  if (stored === undefined) return false;
  return stored === name || (TAG.test(stored) && stored.endsWith(tagOf(name)));
}
