/**
 * Reads Jepsen, Knossos and Elle histories in EDN or JSON. Each event is a map with `:type` (invoke, ok, fail,
 * info), `:process`, `:f` and `:value`. Porcupine's key-value logs also have `:key`. Other fields are ignored.
 */
import { describeValue } from '../history/describe-operation.ts';
import { MalformedHistory, quote } from '../history/malformed-history.ts';
import { readEdnForms, readEdnValue, type LineValue } from './edn-reader.ts';
import { tryJson } from './exact-json.ts';
import { EVENT_TYPES, type HistoryEvent } from './history-event.ts';

export function* readEdnEvents(text: string): Generator<HistoryEvent> {
  for (const { line, value } of readEdnForms(text)) yield eventOf(value, line);
}

/** Parses either a JSON array of events or one event per line. */
export function* readJsonEvents(text: string): Generator<HistoryEvent> {
  const whole = tryJson(text);
  const events = Array.isArray(whole) ? withLines(whole, text) : readJsonLines(text);
  for (const { line, value } of events) yield eventOf(mapOf(value), line);
}

/** Parses one JSON value per line. Also accepts an array written with one element per line. */
export function* readJsonLines(text: string): Generator<LineValue> {
  for (const [index, written] of text.split('\n').entries()) {
    const line = index + 1;
    if (written.trim() !== '') yield { line, value: readJsonLine(written.trim(), line) };
  }
}

function readJsonLine(text: string, line: number): unknown {
  const element = text.replace(/^\[(?=\s*\{)/, '').replace(/,$/, '');
  const value = tryJson(element, line) ?? tryJson(element.replace(/\]$/, ''), line);
  if (value !== undefined) return value;
  throw new MalformedHistory(
    line,
    `${quote(text)} is not JSON on its own`,
    'a history with one JSON object per line, or one array of them',
  );
}

/** Pairs each element of a JSON array with its line number. If any elements share a line, they all get line 1. */
function withLines(values: readonly unknown[], text: string): LineValue[] {
  const starts: number[] = [];
  for (const [index, line] of text.split('\n').entries()) if (/^\s*\[?\s*\{/.test(line)) starts.push(index + 1);
  const isExact = starts.length === values.length;
  return values.map((value, index) => ({ line: isExact ? starts[index]! : 1, value }));
}

/** Converts objects to maps, as in EDN. Integer keys become numbers. */
function mapOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(mapOf);
  if (typeof value !== 'object' || value === null) return value;
  return new Map(
    Object.entries(value).map(([key, held]) => [/^(?:0|-?[1-9]\d{0,14})$/.test(key) ? Number(key) : key, mapOf(held)]),
  );
}

function eventOf(value: unknown, line: number): HistoryEvent {
  if (!(value instanceof Map)) {
    const expected = 'a map such as {:process 0, :type :invoke, :f :write, :value 3}';
    throw new MalformedHistory(line, `invalid event ${quote(describeValue(value))}`, expected);
  }
  const written = withoutColon(value.get(':type') ?? value.get('type'));
  const type = EVENT_TYPES.find((known) => known === written);
  if (type === undefined) {
    const problem = written === '' ? 'the event has no :type' : `invalid :type ${written}`;
    throw new MalformedHistory(line, problem, 'one of :invoke, :ok, :fail, :info');
  }
  return {
    line,
    process: nameOf(value.get(':process') ?? value.get('process'), ':process', line) ?? 'only',
    type,
    f: withoutColon(value.get(':f') ?? value.get('f')),
    key: nameOf(value.get(':key') ?? value.get('key'), ':key', line),
    value: readTextValue(value.get(':value') ?? value.get('value'), line),
  };
}

/** Validates a process ID or key. Integers beyond 2^53 are converted to strings. */
function nameOf(value: unknown, field: string, line: number): number | string | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value === 'number' || typeof value === 'string') return value;
  if (typeof value === 'bigint') return String(value);
  throw new MalformedHistory(line, `invalid ${field} ${describeValue(value)}`, 'a number or a string');
}

function withoutColon(value: unknown): string {
  if (value === undefined || value === null) return '';
  const text = typeof value === 'string' ? value : describeValue(value);
  return text.startsWith(':') ? text.slice(1) : text;
}

/** Parses transaction steps that were written as a string, as some tools do. Returns other values unchanged. */
function readTextValue(value: unknown, line: number): unknown {
  return typeof value === 'string' && /^\s*\[\s*\[/.test(value) ? readEdnValue(value, line) : value;
}
