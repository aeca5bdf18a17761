/**
 * Redacts credentials from the call names in a plan, such as a token in a URL path. A redacted name ends with a hash of
 * the original, so that a replay can still match it to the right call.
 */
import { digest } from '../fingerprint/digest.ts';

const TAG = / #[\da-f]{8}$/;

function tagOf(name: string): string {
  return ` #${(digest(name) >>> 0).toString(16).padStart(8, '0')}`;
}

/** Redacts a call's name and appends a hash of the original. Names with nothing to redact are returned unchanged. */
export function maskName(name: string, mask: (text: string) => string): string {
  const masked = TAG.test(name) ? name : mask(name);
  return masked === name ? name : masked + tagOf(name);
}

/** Whether `stored` is either `name` itself or its redacted form from `maskName`. */
export function standsFor(stored: string | undefined, name: string): boolean {
  if (stored === undefined) return false;
  return stored === name || (TAG.test(stored) && stored.endsWith(tagOf(name)));
}
