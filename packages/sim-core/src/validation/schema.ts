/**
 * Schemas for options and files, because JavaScript, JSON and most test runners don't check types. Valibot does the
 * validation, and only this module imports it. Each schema's message is the end of a sentence that starts with
 * "expected", and `findProblem` adds what is wrong and where.
 */
import * as v from 'valibot';
import { WIDEST_SPREAD } from '../values/time.ts';
import { ContractError } from './contract-error.ts';
import { didYouMean, similarNames } from './did-you-mean.ts';

/** A Valibot schema. The type is opaque, so that the published declarations don't depend on the library. */
export interface Schema {
  readonly kind: 'schema';
}

/** A schema for each key of a type. The compiler reports a missing or an extra key. */
export type Entries<Shape = Record<string, unknown>> = Readonly<Record<keyof Shape, Schema>>;

const MAX_SHOWN_LENGTH = 40;
/** If there are more choices than this, an error with a "did you mean" suggestion doesn't list them. */
const MAX_LISTED_CHOICES = 10;

/** Masks the credentials in a string. `name` is the key that holds it, or empty. */
type MaskValue = (name: string, text: string) => string;

let maskValue: MaskValue = (_name, text) => text;

/** Sets the function that redacts values in error messages, since the engine can't recognize credentials itself. */
export function maskValuesWith(mask: MaskValue): void {
  maskValue = mask;
}

function open(schema: Schema): v.GenericSchema<any> {
  return schema as v.GenericSchema<any>;
}

export function satisfying(isValid: (value: any) => boolean, expected: string): Schema {
  return v.custom(isValid, expected);
}

export function matching(pattern: RegExp, expected: string): Schema {
  return satisfying((value) => typeof value === 'string' && pattern.test(value), expected);
}

export function nonBlank(expected: string): Schema {
  return matching(/\S/, expected);
}

export function callable(expected = 'a function'): Schema {
  return v.function(expected);
}

/** Accepts an integer in a range. `meaning` gives its unit or purpose for error messages. */
export function integer(min = -Infinity, max = Infinity, meaning?: string): Schema {
  const range = max === Infinity ? `>= ${min}` : `from ${min} to ${max}`;
  const expected = min === -Infinity ? 'an integer' : `an integer ${range}`;
  return satisfying(
    (value) => Number.isSafeInteger(value) && value >= min && value <= max,
    meaning === undefined ? expected : `${meaning}, ${expected}`,
  );
}

export function oneOf(values: readonly string[]): Schema {
  return v.picklist(values, ({ input }) => {
    const suggestion = typeof input === 'string' ? didYouMean(input, values) : '';
    const isListed = suggestion === '' || values.length <= MAX_LISTED_CHOICES;
    return (isListed ? `one of ${values.join(', ')}` : 'a known name') + suggestion;
  });
}

export const anything: Schema = v.unknown();
export const text: Schema = v.string('a string');
export const trueOrFalse: Schema = v.boolean('true or false');
export const count = integer(0);
export const micros = integer(0, Infinity, 'microseconds');
export const spreadMicros = integer(0, WIDEST_SPREAD, 'microseconds');
export const ppm = integer(0, 1_000_000, 'parts per million');
export const port = integer(1, 65_535, 'a port');
export const fingerprint = matching(/^[\da-f]{16}$/, '16 hexadecimal digits');
export const textOrNull: Schema = v.nullable(v.string('a string or null'));

export function orNull(schema: Schema): Schema {
  return v.nullable(open(schema));
}

export function optional(schema: Schema): Schema {
  return v.optional(open(schema));
}

/** Extends a schema to also accept a function. The caller must validate the function's result. */
export function orFunction(schema: Schema): Schema {
  return byValue((value) => (typeof value === 'function' ? anything : schema));
}

/** Accepts one item, or a list of them. */
export function orList(item: Schema): Schema {
  return byValue((value) => (Array.isArray(value) ? listOf(item) : item));
}

export function either(schemas: readonly Schema[], expected: string): Schema {
  return v.union(schemas.map(open), expected);
}

/** Applies `second` once the value has passed `first`. */
export function both(first: Schema, second: Schema): Schema {
  return v.pipe(open(first), open(second));
}

/** Picks the schema by looking at the value, for example at its `kind`. */
export function byValue(pick: (value: any) => Schema): Schema {
  return v.lazy((value) => open(pick(value)));
}

export function listOf(item: Schema, expected = 'a list'): Schema {
  return v.array(open(item), expected);
}

export function nonEmpty(collection: Schema, expected: string): Schema {
  const hasItems = satisfying((value) => Object.keys(value).length > 0, expected);
  return both(collection, hasItems);
}

/** Accepts objects but not arrays, Maps or promises, which Valibot's own object schemas let through. */
export function anObject(expected = 'an object'): Schema {
  const tags = ['[object Object]', '[object Module]'];
  return satisfying((value) => tags.includes(Object.prototype.toString.call(value)), expected);
}

export function recordOf(item: Schema, expected?: string, key = text): Schema {
  // `v.record` would skip keys such as `constructor`, which a file may contain.
  const toMap = v.transform((record: object) => new Map(Object.entries(record)));
  return v.pipe(open(anObject(expected)), toMap, v.map(open(key), open(item)), v.transform(Object.fromEntries));
}

export interface ObjectDetails<Shape> {
  /** The keys that must be present. By default, all keys are optional. */
  readonly required?: readonly (keyof Shape)[];
  /** How error messages describe the expected object. Default: a list of its keys. */
  readonly expected?: string;
  /** Text to append to the list of known keys when reporting an unknown key. */
  readonly remark?: string;
  /** Maps option names that users often guess wrong to a description of what to use instead. */
  readonly hints?: ReadonlyMap<string, string>;
  /** The schema for unlisted keys. By default they are rejected, because nothing would read them. */
  readonly others?: Schema | undefined;
}

export function object<Shape>(entries: Entries<Shape>, details: ObjectDetails<NoInfer<Shape>> = {}): Schema {
  const names = Object.keys(entries) as (keyof Shape & string)[];
  const { required = [], expected = `an object such as { ${names.join(', ')} }`, remark = '', others } = details;
  const schemas = Object.fromEntries(
    names.map((name) => [name, open(required.includes(name) ? entries[name] : optional(entries[name]))]),
  );
  const explainKey = (issue: v.GenericIssue): string => {
    const { key, input } = issue.path![0] as v.ObjectPathItem;
    if (!isUnknownKey(issue)) return v.safeParse(schemas[key]!, undefined).issues?.[0].message ?? 'a value';
    if (details.hints?.has(key)) return `expected ${details.hints.get(key)}`;
    // If just one required key is missing, the user may know it by another name.
    const missing = required.filter((name) => !(name in input));
    const similar = [...new Set([...(missing.length === 1 ? missing : []), ...suggestKeys(key, entries)])].join(' or ');
    const known = names.length === 1 ? names[0] : `one of ${names.join(', ')}`;
    return similar === '' ? `expected ${known}${remark}` : `did you mean ${similar}?`;
  };
  const keys = others ? v.objectWithRest(schemas, open(others), explainKey) : v.strictObject(schemas, explainKey);
  return both(anObject(expected), keys);
}

/** Like `object`, for the data in files, where most keys are required. */
export function fields(required: Entries, optionals: Entries = {}, others?: Schema): Schema {
  return object({ ...required, ...optionals }, { required: Object.keys(required), expected: 'an object', others });
}

/** Requires the field named `high` to be at least the field named `low`, and at most `maxGap` above it. */
export function ordered(schema: Schema, low: string, high: string, maxGap = Infinity): Schema {
  const limit = maxGap === Infinity ? '' : `, and at most ${maxGap} more`;
  const isOrdered = v.check(
    ({ [low]: min, [high]: max = min }: Record<string, number>) => min <= max && max - min <= maxGap,
    ({ input }) => `at least ${input[low]} (its "${low}")${limit}`,
  );
  return v.pipe(open(schema), v.forward(isOrdered, [high] as never));
}

/** Suggests replacements for an unknown key: the same key one level down or, failing that, similar keys. */
export function suggestKeys(key: string, entries: Entries): string[] {
  const names = Object.keys(entries);
  const parents = names.filter((name) => hasKey(entries[name]!, key));
  return parents.length > 0 ? parents.map((name) => `${name}.${key}`) : similarNames(key, names);
}

function hasKey(schema: Schema, key: string): boolean {
  const { entries = {}, pipe, options } = schema as { entries?: object; pipe?: Schema[]; options?: Schema[] };
  return Object.hasOwn(entries, key) || (pipe ?? options ?? []).some((part) => hasKey(part, key));
}

/** Throws ContractError if the options are invalid. `owner` is what they were passed to, such as `nodeProcess()`. */
export function checkOptions(options: unknown, schema: Schema, owner: string): void {
  const problem = findProblem(options, schema, { owner });
  if (problem !== undefined) throw new ContractError(problem);
}

/** Throws ContractError if the value is invalid. `root` is its name or path, such as `plan.faults`. */
export function checkValue(value: unknown, schema: Schema, root: string): void {
  const problem = findProblem(value, schema, { root });
  if (problem !== undefined) throw new ContractError(problem);
}

/** How an error refers to a value: by the function that received it (`owner`) or by its path (`root`). */
export interface Place {
  readonly owner?: string;
  readonly root?: string;
}

/** Describes the first problem, or returns undefined if the value is valid. */
export function findProblem(value: unknown, schema: Schema, { owner, root = '' }: Place = {}): string | undefined {
  const { issues } = v.safeParse(open(schema), value);
  if (issues === undefined) return undefined;
  const issue = pickIssue(issues);
  const { path: steps = [], message } = issue;
  const last = steps.at(-1);
  const isInvalidKey = last?.type === 'map' && last.origin === 'key';
  const keys = (isInvalidKey ? steps.slice(0, -1) : steps).map(({ key }) => key);
  const parts = keys.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`));
  const path = (root + parts.join('')).replace(/^\./, '');
  if (isUnknownKey(issue))
    return owner ? `unknown option '${path}' in ${owner}; ${message}` : `${path} is not a known field; ${message}`;
  const subject = owner ? `${path ? `\`${path}\` in` : 'the options argument for'} ${owner}` : path || 'it';
  const name = keys.findLast((key) => typeof key === 'string');
  const found = isInvalidKey ? `has the key ${show(last.key)}` : `is ${show(last ? last.value : value, name)}`;
  return `${subject} ${found}; expected ${message}`;
}

/** Picks the most helpful issue. A misspelled key comes first, because it also explains a missing one. */
function pickIssue(issues: readonly v.GenericIssue[]): v.GenericIssue {
  const issue = issues.find(isUnknownKey) ?? issues[0]!;
  // If the value has the outer shape of one union member, assume that the user meant that member.
  const deeper = issue.issues?.filter(({ path }) => path !== undefined) ?? [];
  if (deeper.length === 0) return issue;
  const inner = pickIssue(deeper);
  return issue.path === undefined ? inner : { ...inner, path: [...issue.path, ...inner.path!] };
}

function isUnknownKey({ type, expected }: v.GenericIssue): boolean {
  return type === 'strict_object' && expected === 'never';
}

/** Quotes a value. It is masked first, because a truncated credential may no longer be recognizable. */
function show(value: unknown, name = ''): string {
  if (value === undefined) return 'missing';
  if (typeof value === 'number') return maskValue(name, String(value));
  const type = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (typeof value === 'function') return 'a function';
  if (!['Object', 'Array', 'String', 'Boolean', 'Null'].includes(type)) return `of type ${type}`;
  try {
    const json = toMaskedJson(value, name);
    return json.length <= MAX_SHOWN_LENGTH ? json : `${json.slice(0, MAX_SHOWN_LENGTH - 3)}...`;
  } catch {
    // The value is cyclic or contains a bigint.
    return `of type ${type}`;
  }
}

function toMaskedJson(value: unknown, rootName: string): string {
  let name = rootName;
  const json = JSON.stringify(value, (key, part) => {
    // A list's items go by the list's name.
    if (/\D/.test(key)) name = key;
    if (typeof part === 'function') return '[function]';
    return typeof part === 'string' ? maskValue(name, part) : part;
  });
  // Some credentials are only recognizable by the item before them, as in `['--password', '…']`.
  return maskValue('', json);
}
