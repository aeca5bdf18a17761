/** Schemas for the options that real servers share. */
import * as s from '@barksim/sim-core/schema';
import type { ServerFailures } from '../process/listen.ts';
import type { Product } from './installation.ts';

const SHARE = s.satisfying((value) => Number.isFinite(value) && value >= 0 && value <= 1, 'a probability from 0 to 1');
const FAILURES = s.object<ServerFailures>({ refuse: SHARE, stall: SHARE, delay: SHARE, truncate: SHARE });
const SCALAR = s.satisfying(
  (each) => ['string', 'number', 'boolean'].includes(typeof each),
  'a string, number or boolean',
);

export const SERVER_OPTIONS = { port: s.port, failures: FAILURES, binary: s.nonBlank('a path') };

export function versionOf({ versions }: Product): s.Schema {
  return s.satisfying((version) => versions.includes(version), `one of ${versions.join(', ')}`);
}

/** Accepts a server's settings, except for any spelling of those that the simulation depends on. */
export function settingsExcept(fixedNames: readonly string[], example: string, value = SCALAR): s.Schema {
  const normalize = (name: string): string => name.toLowerCase().replaceAll('-', '_');
  const fixed = new Set(fixedNames.map(normalize));
  const isFree = (name: string): boolean => !fixed.has(normalize(name));
  const key = s.satisfying(isFree, "a setting that isn't controlled by barksim or by another option");
  return s.recordOf(value, `values by name, such as ${example}`, key);
}
