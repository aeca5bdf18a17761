/** Inserts text into source code. */

/** The strings to insert before and after a range of code. */
export interface Wrap {
  readonly start: number;
  readonly end: number;
  readonly before: string;
  readonly after: string;
}

/** Inserts each `before` and `after` string. If two entries cover the same range, the later one goes outside. */
export function applyWraps(code: string, wraps: readonly Wrap[]): string {
  const before = new Map<number, string>();
  const after = new Map<number, string>();
  for (const wrap of wraps.toSorted((one, other) => one.end - one.start - (other.end - other.start))) {
    before.set(wrap.start, wrap.before + (before.get(wrap.start) ?? ''));
    after.set(wrap.end, (after.get(wrap.end) ?? '') + wrap.after);
  }
  let result = '';
  let copied = 0;
  for (const at of [...new Set([...before.keys(), ...after.keys()])].sort((one, other) => one - other)) {
    result += code.slice(copied, at) + (after.get(at) ?? '') + (before.get(at) ?? '');
    copied = at;
  }
  return result + code.slice(copied);
}
