/** Formats and parses paths into a node's state, such as `log[3].term`. Supports objects, arrays, Maps and Sets. */
import { partsOf } from './short-values.ts';
import { listNames } from './values.ts';

export type PathStep = string | number;

const STEPS_AT_EACH_END = 4;

/** Formats a path. Keys that aren't identifiers go in brackets (`replies["c1/7"]`), and `nameAt` can relabel them. */
export function formatPath(path: readonly unknown[], nameAt?: (at: number) => string | undefined): string {
  let text = '';
  for (const [at, step] of path.entries()) {
    if (typeof step === 'string' && /^[A-Za-z_$][\w$]*$/.test(step)) text += text === '' ? step : `.${step}`;
    else text += `[${nameAt?.(at) ?? JSON.stringify(step) ?? String(step)}]`;
  }
  return text === '' ? '(state)' : text;
}

/** Formats a path, eliding the middle if it is long. */
export function formatShortPath(path: readonly unknown[], nameAt: (at: number) => string | undefined): string {
  const tail = path.length - STEPS_AT_EACH_END;
  if (tail <= STEPS_AT_EACH_END) return formatPath(path, nameAt);
  const start = formatPath(path.slice(0, STEPS_AT_EACH_END), nameAt);
  return `${start}…${formatPath(path.slice(tail), (at) => nameAt(tail + at))}`;
}

/** Lists up to `max` paths, such as `term, log[3] and 2 more`. */
export function listPaths(paths: readonly (readonly unknown[])[], max = Infinity): string {
  const names = paths.map((path) => formatPath(path));
  return names.length > max ? listNames(names, max) : names.join(', ');
}

/** Parses `log[3].term`, `log.3.term` and `replies["c1/7"]`. Returns undefined if the path is invalid. */
export function parsePath(text: string): PathStep[] | undefined {
  const steps: PathStep[] = [];
  const step = /\.?([\w$-]+)|\[("(?:[^"\\]|\\.)*"|-?\d+)\]/y;
  while (step.lastIndex < text.length) {
    const match = step.exec(text);
    if (match === null) return undefined;
    const [, word, bracketed] = match;
    if (bracketed !== undefined) steps.push(JSON.parse(bracketed) as PathStep);
    else steps.push(/^\d+$/.test(word!) ? Number(word) : word!);
  }
  return steps;
}

/** Returns the keys that a path can use to descend into `value`, for tab completion and error messages. */
export function stepsFrom(value: unknown): string[] {
  return value instanceof Set ? [] : partsOf(value).map(([key]) => String(key));
}

export type Mask = <Value>(value: Value) => Value;

/** Redacts credentials in `value`. The path is needed because a field name like `password` may be the only clue. */
export function maskAt(mask: Mask, path: readonly unknown[], value: unknown): unknown {
  const name = path.findLast((step) => typeof step === 'string') ?? '';
  // The name may be masked too.
  return Object.values(mask({ [name]: value }))[0];
}
