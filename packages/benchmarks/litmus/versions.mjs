// The promise that every store makes to its clients.
import { CORRUPT } from './stores/file-steps.mjs';

export const PROBLEMS = { corrupt: 'the data is corrupt', lost: 'a confirmed version is lost' };

/** Returns what is wrong with a reply, or undefined. `minVersion` follows from the replies before the request. */
export function findProblem(version, minVersion) {
  if (version === CORRUPT) return PROBLEMS.corrupt;
  return version < minVersion ? PROBLEMS.lost : undefined;
}
