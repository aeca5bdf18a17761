/** Finds where two values of plain data differ, for reports. */

const MAX_LENGTH = 60;

/** The first place at which two values differ, such as `state.seats.a`, and what each has there. */
export interface Difference {
  readonly path: string;
  readonly one: string;
  readonly other: string;
}

/** Returns undefined if the values are equal. The order of keys matters, because a program can observe it. */
export function findDifference(one: unknown, other: unknown, name: string): Difference | undefined {
  const found = differenceIn(one, other);
  return found && { ...found, path: name + found.path };
}

function differenceIn(one: any, other: any): Difference | undefined {
  // Messages do not keep the sign of zero.
  if (Object.is(one, other) || one === other) return undefined;
  const here = (): Difference => ({ path: '', one: describeData(one), other: describeData(other) });
  if (kindOf(one) === 'leaf' || kindOf(one) !== kindOf(other)) return here();
  const [ones, others] = [entriesOf(one), entriesOf(other)];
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

/** Returns JSON in which keys keep their order. Maps and Sets appear as lists. */
export function toOrderedText(value: unknown): string {
  return JSON.stringify(value, (_key, part) => (part instanceof Map || part instanceof Set ? [...part] : part));
}

/** Returns a short text. */
export function describeData(value: unknown): string {
  if (typeof value === 'number' || value === undefined) return String(value);
  const text = toOrderedText(value);
  return text.length <= MAX_LENGTH ? text : `${text.slice(0, MAX_LENGTH)}…`;
}

/** Such as `book seat "a" guest "Ada"`. */
export function describeOperation({ type, ...fields }: { readonly type: string }): string {
  return [type, ...Object.entries(fields).map(([name, value]) => `${name} ${describeData(value)}`)].join(' ');
}
