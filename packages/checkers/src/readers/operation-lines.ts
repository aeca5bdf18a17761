/**
 * Reads barksim's own format: one JSON object per operation. `invoked` and `returned` are positions in the total order
 * of calls and returns, such as timestamps:
 *
 *     {"client": 1, "f": "write", "key": "x", "value": 3, "invoked": 4, "returned": 9}
 *     {"client": 2, "f": "cas", "expected": 3, "value": 5, "result": true, "invoked": 5, "returned": 12}
 *     {"client": 2, "f": "read", "result": 5, "invoked": 13, "returned": 14}
 *
 * `docs/reference/formats.md` describes the fields. A line without a required argument or result is an error.
 */
import { count, describeValue } from '../history/describe-operation.ts';
import { MalformedHistory } from '../history/malformed-history.ts';
import type { Operation } from '../history/operation.ts';
import { isSame } from '../models/registers.ts';
import { readJsonLines } from './jepsen-events.ts';

export interface OperationLines {
  readonly operations: readonly Operation[];
  readonly model: string | undefined;
  readonly initial: unknown;
  readonly notes: readonly string[];
}

type Fields = Readonly<Record<string, unknown>>;
type Time = number | bigint;

/** An operation whose timestamps might be too large for a JavaScript number. */
type Draft = { -readonly [Name in keyof Operation]: Operation[Name] } & {
  longTimes?: readonly [invoked: Time, returned: Time];
};

const HEADER_FIELDS = ['model', 'initial'];
const OUTCOMES: readonly unknown[] = [undefined, null, 'ok', 'unknown', 'failed'];
export const RETURNING = ['read', 'get', 'dequeue', 'pop', 'generate', 'txn'];
/** The required arguments for each operation. `null` counts as a value. */
const REQUIRED: ReadonlyMap<string, readonly string[]> = new Map([
  ['cas', ['expected', 'value']],
  ...['write', 'put', 'append', 'enqueue', 'push', 'remove', 'contains'].map((f): [string, string[]] => [f, ['value']]),
]);

export function readOperationLines(text: string): OperationLines {
  const operations: Draft[] = [];
  const ids = new Set<number | string>();
  let header: Fields | undefined;
  let failed = 0;
  for (const { line, value } of readJsonLines(text)) {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      const expected = 'an object with client, f, invoked and returned';
      throw new MalformedHistory(line, `invalid operation ${describeValue(value)}`, expected);
    }
    const fields = value as Fields;
    if (header === undefined) {
      const isHeader = !['client', 'f', 'invoked'].some((name) => Object.hasOwn(fields, name));
      header = isHeader ? checkHeader(fields, line) : {};
      if (isHeader) continue;
    }
    const operation = operationOf(fields, line, operations.length + failed + 1);
    if (fields['outcome'] === 'failed') {
      failed += 1;
      continue;
    }
    if (ids.has(operation.id)) throw new MalformedHistory(line, `duplicate id ${operation.id}`, 'unique ids');
    ids.add(operation.id);
    operations.push(operation);
  }
  const notes = failed > 0 ? [`ignored ${count(failed, 'failed operation')} that had no effect`] : [];
  const earliest = shortenTimes(operations);
  if (earliest !== undefined) notes.push(`times are relative to the earliest one, ${earliest}`);
  return { operations, model: header?.['model'] as string | undefined, initial: header?.['initial'], notes };
}

function checkHeader(fields: Fields, line: number): Fields {
  const unknown = Object.keys(fields).find((name) => !HEADER_FIELDS.includes(name));
  if (unknown !== undefined) {
    const expected = `an operation with client, f and invoked, or a header with ${HEADER_FIELDS.join(' and ')}`;
    throw new MalformedHistory(line, `unknown field ${describeValue(unknown)} on the first line`, expected);
  }
  const { model } = fields;
  if (model !== undefined && typeof model !== 'string')
    throw new MalformedHistory(line, `invalid model ${describeValue(model)}`, 'a model name');
  return fields;
}

function operationOf(fields: Fields, line: number, place: number): Draft {
  const { f, key, value, expected, invoked, returned, outcome } = fields;
  const invalid = (name: string, wanted: string): MalformedHistory => {
    const written = fields[name];
    const problem = written === undefined ? `missing field ${name}` : `invalid ${name} ${describeValue(written)}`;
    return new MalformedHistory(line, problem, wanted);
  };
  const client = nameOf(fields['client']);
  const id = fields['id'] === undefined ? place : nameOf(fields['id']);
  if (client === undefined) throw invalid('client', 'a number or a string');
  if (typeof f !== 'string') throw invalid('f', 'the name of the operation, such as "read"');
  if (id === undefined) throw invalid('id', 'a number or a string');
  if (key !== undefined && nameOf(key) === undefined) throw invalid('key', 'a number or a string');
  if (!OUTCOMES.includes(outcome)) throw invalid('outcome', '"ok", "unknown" or "failed"');
  if (!isTime(invoked)) throw invalid('invoked', 'an integer, or a number with at most 15 digits');
  // Without this check, misspelling `returned` would make the operation pending, and any result would pass.
  if (returned === undefined && (outcome ?? 'ok') === 'ok')
    throw invalid('returned', 'the return time, or null if the operation is pending');
  const isOpen = returned === null || returned === undefined || outcome === 'unknown';
  if (!isOpen && !(isTime(returned) && returned >= invoked))
    throw invalid('returned', `null or a number >= ${invoked}`);
  const missing = REQUIRED.get(f)?.find((name) => fields[name] === undefined);
  if (missing !== undefined) throw new MalformedHistory(line, `the ${f} has no "${missing}" field`, 'a value or null');
  const end = isOpen ? Infinity : (returned as Time);
  const operation: Draft = {
    id,
    client,
    f,
    key: nameOf(key),
    value,
    expected,
    result: !isOpen && RETURNING.includes(f) ? resultOf(fields, line) : fields['result'],
    invokedOrder: Number(invoked),
    returnedOrder: Number(end),
    line,
  };
  if (typeof invoked === 'bigint' || typeof end === 'bigint') operation.longTimes = [invoked, end];
  return operation;
}

function isTime(value: unknown): value is Time {
  return typeof value === 'number' || typeof value === 'bigint';
}

/** Returns a client, ID or key, or undefined if it is invalid. Integers beyond 2^53 are converted to strings. */
function nameOf(value: unknown): number | string | undefined {
  if (typeof value === 'bigint') return String(value);
  return typeof value === 'number' || typeof value === 'string' ? value : undefined;
}

/** Returns the `result` field, falling back to `value`, which is where Jepsen histories put the result. */
function resultOf({ f, value, result }: Fields, line: number): unknown {
  if (result === undefined && value === undefined)
    throw new MalformedHistory(line, `the ${String(f)} has no "result" field`, 'a value or null');
  // A transaction can have both: its value lists the steps without their results.
  const isAmbiguous =
    result !== undefined && value !== undefined && value !== null && !Array.isArray(value) && !isSame(value, result);
  if (isAmbiguous) {
    const problem = `the ${String(f)} has the value ${describeValue(value)} and the result ${describeValue(result)}`;
    throw new MalformedHistory(line, problem, 'only a result');
  }
  return result === undefined ? value : result;
}

/**
 * If any timestamp exceeds 2^53, as nanoseconds since 1970 do, preserves precision by making all timestamps relative to
 * the earliest one. Returns that timestamp, or undefined if nothing needed to change.
 */
function shortenTimes(operations: readonly Draft[]): Time | undefined {
  if (operations.every(({ longTimes }) => longTimes === undefined)) return undefined;
  let earliest: Time = Infinity;
  for (const { longTimes, invokedOrder } of operations) {
    const invoked = longTimes?.[0] ?? invokedOrder;
    if (invoked < earliest) earliest = invoked;
  }
  for (const operation of operations) {
    const { longTimes = [operation.invokedOrder, operation.returnedOrder], line = 0 } = operation;
    const [invokedOrder, returnedOrder] = longTimes.map((time) =>
      time === Infinity ? Infinity : differenceOf(time, earliest, line),
    );
    operation.invokedOrder = invokedOrder!;
    operation.returnedOrder = returnedOrder!;
    delete operation.longTimes;
  }
  return earliest;
}

function differenceOf(time: Time, earliest: Time, line: number): number {
  const areIntegers = [earliest, time].every((one) => typeof one === 'bigint' || Number.isInteger(one));
  const difference = areIntegers ? Number(BigInt(time) - BigInt(earliest)) : Infinity;
  if (Number.isSafeInteger(difference)) return difference;
  const expected = 'integers less than 2^53 apart, or null if the return time is unknown';
  throw new MalformedHistory(line, `cannot compare the time ${time} exactly with ${earliest}`, expected);
}
