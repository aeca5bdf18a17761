/**
 * Whether a text matches a pattern of KEYS, SCAN or PSUBSCRIBE: `*`, `?`, `[a-c]`, `[^a]`, and `\` before a character that
 * stands for itself.
 */
export function matchesGlob(glob: string, text: string): boolean {
  let [at, position] = [0, 0];
  for (; at < glob.length; at += 1, position += 1) {
    if (glob[at] === '*') {
      const rest = glob.slice(at + 1);
      for (; position <= text.length; position += 1) if (matchesGlob(rest, text.slice(position))) return true;
      return false;
    }
    if (position === text.length) return false;
    if (glob[at] === '[') {
      const [isMatch, end] = matchSet(glob, at + 1, text[position]!);
      if (!isMatch) return false;
      at = end;
    } else if (glob[at] !== '?') {
      if (glob[at] === '\\' && at + 1 < glob.length) at += 1;
      if (glob[at] !== text[position]) return false;
    }
  }
  return position === text.length;
}

/** Returns whether the character is in the set that starts at `start`, and where the set ends. */
function matchSet(glob: string, start: number, character: string): readonly [isMatch: boolean, end: number] {
  const isNegated = glob[start] === '^';
  let [at, isMatch] = [isNegated ? start + 1 : start, false];
  for (; at < glob.length && glob[at] !== ']'; at += 1) {
    if (glob[at] === '\\' && at + 1 < glob.length) at += 1;
    else if (glob[at + 1] === '-' && at + 2 < glob.length) {
      const [low, high] = [glob[at]!, glob[at + 2]!].toSorted() as [string, string];
      isMatch ||= character >= low && character <= high;
      at += 2;
      continue;
    }
    isMatch ||= glob[at] === character;
  }
  return [isMatch !== isNegated, at];
}
