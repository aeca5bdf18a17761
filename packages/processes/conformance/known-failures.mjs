// @ts-check
/** The test files that are known to fail in a simulated process, and why. */
import fs from 'node:fs';

const FILE = new URL('known-failures.json', import.meta.url);

/**
 * File names, grouped by reason. `impossible` files need something that is deliberately not simulated, such as other
 * programs. `open` files fail because the simulation differs from Node.js.
 *
 * @type {Record<'impossible' | 'open', Record<string, string[]>>}
 */
const list = JSON.parse(fs.readFileSync(FILE, 'utf8'));

const impossible = new Set(Object.values(list.impossible).flat());

export const KNOWN_FAILURES = new Set([...impossible, ...Object.values(list.open).flat()]);

/** Files that are skipped because they would hang the simulation. */
export const ENDLESS = new Set(
  Object.entries(list.impossible).flatMap(([reason, files]) => (reason.startsWith('a loop ') ? files : [])),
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
  list.impossible = shrink(list.impossible);
  list.open = shrink(list.open);
  fs.writeFileSync(FILE, `${JSON.stringify(list, null, 2)}\n`);
}
