// @ts-check
/** Starts the longest test files first, so that no core is idle while the last one runs. */
import { BaseSequencer } from 'vitest/node';
import { CURRENT_TIER, pathOf, readDurations } from './durations.mjs';

/** @import { TestSpecification } from 'vitest/node' */
/** @import { Durations } from './durations.mjs' */

export class LongestFirst extends BaseSequencer {
  /**
   * @override
   * @param {TestSpecification[]} files
   */
  async sort(files) {
    return sortLongestFirst(files, readDurations(CURRENT_TIER));
  }
}

/**
 * The files of a package stay together, because vitest keeps a warm process only while the next file is from the same
 * package. The package with the longest file comes first.
 *
 * @template {{ moduleId: string, project: unknown }} File
 * @param {readonly File[]} files
 * @param {Durations} durations
 */
export function sortLongestFirst(files, durations) {
  const durationOf = (/** @type {File} */ file) => durations[pathOf(file)] ?? 0;
  const sorted = files.toSorted((one, other) => durationOf(other) - durationOf(one));
  const packages = [...new Set(sorted.map(({ project }) => project))];
  return packages.flatMap((each) => sorted.filter(({ project }) => project === each));
}
