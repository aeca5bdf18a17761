/** Suggests names that are similar to a mistyped one. */

const MAX_SUGGESTED = 3;

/** Returns "; did you mean a or b?", or an empty string if no name is similar. */
export function didYouMean(typed: string, names: readonly string[]): string {
  const similar = similarNames(typed, names);
  return similar.length === 0 ? '' : `; did you mean ${similar.join(' or ')}?`;
}

/** Returns the closest matching name, or up to three if there is a tie. The list is empty if nothing is close. */
export function similarNames(typed: string, names: readonly string[]): string[] {
  const wanted = typed.toLowerCase();
  const similar = names
    .map((name) => ({ name, distance: distanceBetween(wanted, name.toLowerCase()) }))
    .filter(({ name, distance }) => distance <= Math.max(1, Math.floor(Math.max(typed.length, name.length) / 3)));
  const least = Math.min(...similar.map(({ distance }) => distance));
  return similar
    .filter(({ distance }) => distance === least)
    .slice(0, MAX_SUGGESTED)
    .map(({ name }) => name);
}

/** Returns the edit distance, but treats a prefix or path segment as a near match, such as `swarm` for `raft/swarm`. */
function distanceBetween(typed: string, name: string): number {
  const isPart = typed.length >= 2 && (name.startsWith(typed) || name.split('/').includes(typed));
  return isPart ? 0.5 : editDistance(typed, name);
}

/** The Levenshtein distance, except that swapping adjacent characters is one edit (optimal string alignment). */
function editDistance(from: string, to: string): number {
  const rows: number[][] = [Array.from({ length: to.length + 1 }, (_, column) => column)];
  for (let i = 1; i <= from.length; i += 1) {
    const row = [i];
    for (let j = 1; j <= to.length; j += 1) {
      const replaced = rows[i - 1]![j - 1]! + (from[i - 1] === to[j - 1] ? 0 : 1);
      let edits = Math.min(replaced, rows[i - 1]![j]! + 1, row[j - 1]! + 1);
      const isSwap = i > 1 && j > 1 && from[i - 1] === to[j - 2] && from[i - 2] === to[j - 1];
      if (isSwap) edits = Math.min(edits, rows[i - 2]![j - 2]! + 1);
      row.push(edits);
    }
    rows.push(row);
  }
  return rows[from.length]![to.length]!;
}
