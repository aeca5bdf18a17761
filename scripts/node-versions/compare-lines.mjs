// @ts-check
/**
 * Compares the output of each version with that of the first one.
 *
 * @param {readonly { version: string, lines: readonly string[] }[]} printed
 * @param {number} max
 * @returns {string[]} descriptions of the first differences
 */
export function compareLines(printed, max) {
  const [first, ...others] = printed;
  if (first === undefined) return ['there is no output'];
  if (first.lines.length === 0) return [`Node.js ${first.version} has no output`];
  /** @type {string[]} */
  const differences = [];
  for (const { version, lines } of others) {
    for (let at = 0; at < Math.max(lines.length, first.lines.length) && differences.length < max; at += 1) {
      if (lines[at] === first.lines[at]) continue;
      const expected = `Node.js ${first.version}: ${first.lines[at] ?? '(nothing)'}`;
      differences.push(`${expected}\n  Node.js ${version}: ${lines[at] ?? '(nothing)'}`);
    }
  }
  return differences;
}
