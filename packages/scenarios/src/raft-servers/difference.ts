/** Finds where two plain-data values differ, for use in reports. */

const MAX_LENGTH = 60;

/** The first path at which two values differ, such as `state.seats.a`, and the value on each side. */
export interface Difference {
  readonly path: string;
  readonly one: string;
  readonly other: string;
}

/** Returns the first difference, if any. Key order counts, because a program can observe it. */
export function findDifference(one: unknown, other: unknown, name: string): Difference | undefined {
  const found = differenceIn(one, other);
  return found && { ...found, path: name + found.path };
}

function differenceIn(one: any, other: any): Difference | undefined {
  // Treat 0 and -0 as equal, because messages don't preserve the sign.
  if (Object.is(one, other) || one === other) return undefined;
  const here = (): Difference => ({ path: '', one: describeData(one), other: describeData(other) });
  if (kindOf(one) === 'leaf' || kindOf(one) !== kindOf(other)) return here();
  const ones = entriesOf(one);
  const others = entriesOf(other);
  for (let at = 0; at < Math.max(ones.length, others.length); at += 1) {
    const [key, item] = ones[at] ?? [others[at]![0]];
    const [otherKey, otherItem] = others[at] ?? [key];
    if (differenceIn(key, otherKey) !== undefined) return here();
    const found = differenceIn(item, otherItem);
    if (found !== undefined) return { ...found, path: stepTo(one, key) + found.path };
  }
  return ones.length === others.length ? undefined : here();
}

function kindOf(value: unknown): 'leaf' | 'array' | 'map' | 'set' | 'object' {
  if (typeof value !== 'object' || value === null) return 'leaf';
  if (value instanceof Map) return 'map';
  if (value instanceof Set) return 'set';
  return Array.isArray(value) ? 'array' : 'object';
}

function entriesOf(container: any): [key: unknown, item?: unknown][] {
  const kind = kindOf(container);
  if (kind === 'object') return Object.entries(container);
  return kind === 'map' ? [...container] : [...[...container].entries()];
}

function stepTo(container: object, key: unknown): string {
  if (container instanceof Map) return `.get(${describeData(key)})`;
  return typeof key === 'string' && /^[A-Za-z_]\w*$/.test(key) ? `.${key}` : `[${describeData(key)}]`;
}

/** Serializes a value as JSON, preserving key order. Maps and Sets become arrays. */
export function toOrderedText(value: unknown): string {
  return JSON.stringify(value, (_key, part) => (part instanceof Map || part instanceof Set ? [...part] : part));
}

/** Formats a value for a message, truncating it if it is long. */
export function describeData(value: unknown): string {
  if (typeof value === 'number' || value === undefined) return String(value);
  const text = toOrderedText(value);
  return text.length <= MAX_LENGTH ? text : `${text.slice(0, MAX_LENGTH)}…`;
}

/** Formats an operation, as in `book(seat: "a", guest: "Ada")`. */
export function describeOperation({ type, ...fields }: { readonly type: string }): string {
  const named = Object.entries(fields).map(([name, value]) => `${name}: ${describeData(value)}`);
  return `${type}(${named.join(', ')})`;
}
