/** Formats operations and values for explanations and error messages. */
import { isPending, type Operation } from './operation.ts';

const MAX_LENGTH = 72;
const MAX_LISTED = 6;

/** Formats a value, replacing the middle with an ellipsis if it is too long. A list loses whole elements. */
export function describeValue(value: unknown): string {
  const text = fullText(value);
  if (text.length <= MAX_LENGTH) return text;
  if (!Array.isArray(value)) return `${text.slice(0, MAX_LENGTH / 2)}…${text.slice(-MAX_LENGTH / 2)}`;
  const shown = value.length > 4 ? [value[0], ...value.slice(-2)].map(describeValue) : value.map(describeValue);
  if (shown.length < value.length) shown.splice(1, 0, `(${value.length - shown.length} more)`);
  return `[${shown.join(' ')}]`;
}

function fullText(value: unknown): string {
  if (value === undefined || value === null) return 'nil';
  if (Array.isArray(value)) return `[${value.map(fullText).join(' ')}]`;
  if (value instanceof Set) return `#{${[...value].map(fullText).join(' ')}}`;
  if (value instanceof Map)
    return `{${[...value].map(([key, held]) => `${fullText(key)} ${fullText(held)}`).join(', ')}}`;
  if (typeof value === 'string') return value.startsWith(':') ? value : JSON.stringify(value);
  if (typeof value !== 'object') return String(value);
  const entries = Object.entries(value).map(([name, held]) => `${JSON.stringify(name)}:${fullText(held)}`);
  return `{${entries.join(',')}}`;
}

/** Formats a list such as `1, 2 or nil`. */
export function listAlternatives(texts: readonly string[]): string {
  const listed = texts.slice(0, MAX_LISTED);
  if (texts.length > MAX_LISTED) listed.push(`${texts.length - MAX_LISTED} more`);
  return listed.length <= 1 ? listed.join('') : `${listed.slice(0, -1).join(', ')} or ${listed.at(-1)!}`;
}

/** Formats a count such as `1 operation` or `2 operations`. */
export function count(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? '' : 's'}`;
}

/** Formats a call such as `read -> 3`, `cas 1 to 2 -> true` or `enqueue 4`. */
export function describeCall(operation: Operation): string {
  const { f, key, value, expected, result } = operation;
  const words = [f];
  if (key !== undefined) words.push(`key ${describeValue(key)}`);
  if (expected !== undefined) words.push(`${describeValue(expected)} to ${describeValue(value)}`);
  else if (value !== undefined && (result === undefined || f !== 'txn')) words.push(describeValue(value));
  const hasResult = result !== undefined && result !== null;
  if (isPending(operation) || (!hasResult && value !== undefined)) return words.join(' ');
  words.push(f === 'txn' ? describeValue(result) : `-> ${describeValue(result)}`);
  return words.join(' ');
}

/** Formats an operation as `op12 (read -> 7, called by client 3 at 40, returned at 44)`. */
export function describeOperation(operation: Operation, call: string = describeCall(operation)): string {
  const { id, client, invokedOrder, returnedOrder, times = [invokedOrder, returnedOrder] } = operation;
  const end = isPending(operation) ? 'outcome unknown' : `returned at ${times[1]}`;
  const name = typeof client === 'number' ? `client ${client}` : client;
  return `op${id} (${call}, called by ${name} at ${times[0]}, ${end})`;
}

/** Like `describeOperation`, but omits the key. Used when all operations in an explanation share a key. */
export function describeWithoutKey(operation: Operation): string {
  return describeOperation({ ...operation, key: undefined });
}
