// @ts-check
/** The test files that are known to fail in a simulated process, and why. */
import fs from 'node:fs';

const FILE = new URL('known-failures.json', import.meta.url);
const MAJOR = `node ${process.versions.node.split('.')[0]}`;

/**
 * File names, grouped by reason. `impossible` files need something that is deliberately not simulated, such as other
 * programs. `open` files fail because the simulation differs from Node.js.
 *
 * @typedef {Record<'impossible' | 'open', Record<string, string[]>>} KnownFailures
 */

/**
 * Keyed by `all`, or by a version such as `node 24` for files that only fail on that version.
 *
 * @type {Record<string, KnownFailures>}
 */
const list = JSON.parse(fs.readFileSync(FILE, 'utf8'));
const sections = [list['all'], list[MAJOR]].filter((section) => section !== undefined);

const impossible = new Set(sections.flatMap((section) => Object.values(section.impossible).flat()));

export const KNOWN_FAILURES = new Set([
  ...impossible,
  ...sections.flatMap((section) => Object.values(section.open).flat()),
]);

/** Files that are skipped because they would hang the simulation. */
export const ENDLESS = new Set(
  Object.entries(list['all']?.impossible ?? {}).flatMap(([reason, files]) =>
    reason.startsWith('a loop ') ? files : [],
  ),
);

/** @param {string} file */
export function isImpossible(file) {
  return impossible.has(file);
}

/** @param {readonly string[]} fixed */
export function removeKnownFailures(fixed) {
  /** @param {Record<string, string[]>} reasons */
  const shrink = (reasons) =>
    Object.fromEntries(
      Object.entries(reasons)
        .map(([reason, files]) => [reason, files.filter((file) => !fixed.includes(file))])
        .filter(([, files]) => files.length > 0),
    );
  for (const section of sections) {
    section.impossible = shrink(section.impossible);
    section.open = shrink(section.open);
  }
  fs.writeFileSync(FILE, `${JSON.stringify(list, null, 2)}\n`);
}
