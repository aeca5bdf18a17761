/** Compares snapshots as multisets of rows, allowing for different generated values and slightly different times. */
import { createHash } from 'node:crypto';
import { fieldsOf, isRecord, listFields, listRows, mapFields, unorderedText, type TableRow } from './fields.ts';
import type { Cell, Row, Snapshot } from './snapshot.ts';
import { mergeCloseTimes, millisOf, type Span } from './times.ts';

/** The fields whose values differ between two runs of the same requests. */
export interface Variation {
  /** Fields whose values are random or come from a sequence. A field that is also in `times` counts as generated. */
  readonly generated: readonly string[];
  /** Fields whose values come from the clock. */
  readonly times: readonly string[];
}

export interface Noise extends Variation {
  /** The run's time span. Timestamps that differ by less than its length count as equal. */
  readonly span: Span;
}

export const NO_NOISE: Noise = { generated: [], times: [], span: { fromMillis: 0, untilMillis: 0 } };

export interface ChangedField {
  /** The field name, without the table prefix. */
  readonly name: string;
  /** Undefined if the document lacks the field, which differs from null. */
  readonly seen: Cell | undefined;
  readonly expected: Cell | undefined;
}

export interface RowDifference extends TableRow {
  /** `reference` means that the row itself is correct, but its ids link it to the wrong rows. */
  readonly kind: 'extra' | 'missing' | 'changed' | 'reference';
  /** The fields whose values differ. Empty if the whole row is extra or missing. */
  readonly fields: readonly ChangedField[];
  /** The row's generated and timestamp columns, which aren't helpful in a report. */
  readonly generated: readonly string[];
}

export interface Difference {
  /** The names of the tables that differ, in sorted order. */
  readonly tables: readonly string[];
  /** The rows that differ. Empty if the snapshots are equivalent. */
  readonly rows: readonly RowDifference[];
}

interface NamedRow extends TableRow {
  /** The row with its generated values replaced by placeholders that are the same in every run. */
  readonly named: Row;
  readonly text: string;
}

/** How many levels of foreign keys to follow when matching up rows whose generated ids differ. */
const NAMING_ROUNDS = 2;
/** Matches timestamps. They can be equal by chance, so they are never treated as ids that link two rows. */
const TIME = /\b\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d|^[12]\d{9}(?:\d{3}){0,2}(?:\.\d+)?$/;
const SHORT = /^[^#]{0,5}$/;
/** Limits how many extra and missing rows are matched up as "changed" rows, which takes quadratic time. */
const MAX_PAIRED_ROWS = 200;

/** Returns the fields that differ between two runs of the same requests, with different seeds, dates and ids. */
export function learnVarying(one: Snapshot, other: Snapshot): string[] {
  const left = valuesByField(one);
  const right = valuesByField(other);
  return [...left.keys()].filter((field) => right.has(field) && left.get(field) !== right.get(field)).sort();
}

/**
 * Returns each field's distinct values as one string, for comparing two runs. An object is represented by its keys
 * alone, so it only differs if the keys do, as in a map keyed by random ids.
 */
function valuesByField(snapshot: Snapshot): Map<string, string> {
  const groups = Map.groupBy(fieldsOf(snapshot), ({ field }) => field);
  return new Map(
    [...groups].map(([field, uses]) => {
      const texts = uses.map(({ cell }) => unorderedText(isRecord(cell) ? Object.keys(cell) : cell));
      return [field, unorderedText([...new Set(texts)])];
    }),
  );
}

/** Returns the tables that differ between two moments of one run. */
export function changedTables(before: Snapshot, after: Snapshot): string[] {
  return [...compareSnapshots(after, before, NO_NOISE).tables];
}

/**
 * Compares two snapshots, except for the tables and fields in `without`. For a generated value, all that matters is
 * whether it's null and which rows share it.
 */
export function compareSnapshots(
  seen: Snapshot,
  expected: Snapshot,
  noise: Noise,
  without: readonly string[] = [],
): Difference {
  const rows = compareRows(listRows(seen, without), listRows(expected, without), noise);
  return { tables: [...new Set(rows.map(({ table }) => table))].sort(), rows };
}

/** Returns the rows that differ. Links are only compared if all other differences are rows that `isAccepted` allows. */
export function compareRows(
  seenRows: readonly TableRow[],
  expectedRows: readonly TableRow[],
  noise: Noise,
  isAccepted: (row: RowDifference) => boolean = () => false,
): RowDifference[] {
  const generated = new Set(noise.generated);
  const quiet = new Set([...generated, ...noise.times]);
  const mergeTime = mergeCloseTimes([...seenRows, ...expectedRows], noise.times, noise.span);
  const name = (all: readonly TableRow[], names = new Map<string, string>()): NamedRow[] =>
    nameRows(all, (cell, field) => {
      if (cell === null || Array.isArray(cell)) return cell;
      return generated.has(field) ? (names.get(idOf(cell)) ?? '*') : mergeTime(cell, field);
    });
  const refine = (named: NamedRow[]): NamedRow[] => name(named, nameReferences(named, generated));
  let left = name(seenRows);
  let right = name(expectedRows);
  const unmatched = findDifferences(left, right, quiet);
  if (!unmatched.every((row) => row.kind !== 'changed' && isAccepted(row))) return unmatched;
  // If rows differ only in their ids, any of them could be the extra one, so all of them are left out on both sides.
  const texts = new Set([...subtract(left, right), ...subtract(right, left)].map(({ text }) => text));
  left = left.filter(({ text }) => !texts.has(text));
  right = right.filter(({ text }) => !texts.has(text));
  let rows: RowDifference[] = [];
  for (let round = 0; round < NAMING_ROUNDS && rows.length === 0; round += 1) {
    left = refine(left);
    right = refine(right);
    rows = findDifferences(left, right, quiet).flatMap((each) =>
      each.kind === 'missing' ? [] : { ...each, kind: 'reference' },
    );
  }
  return [...unmatched, ...rows];
}

function nameRows(rows: readonly TableRow[], nameOf: (cell: Cell, field: string) => Cell): NamedRow[] {
  return rows.map(({ table, row }) => {
    const named = mapFields({ table, row }, nameOf);
    return { table, row, named, text: `${table} ${unorderedText(named)}` };
  });
}

/** Returns a value as a string if it could be an id, or an empty string otherwise. */
function idOf(cell: Cell): string {
  const text = typeof cell === 'object' ? '' : String(cell);
  return SHORT.test(text) || TIME.test(text) ? '' : text;
}

/** Returns the generated fields that share a value with another field, as a primary key and its foreign keys do. */
export function findReferences(snapshot: Snapshot, generated: readonly string[]): string[] {
  const shared = listSharedIds(listRows(snapshot), new Set(generated));
  return [...new Set(shared.flatMap(([, uses]) => uses.map(({ field }) => field)))];
}

/** Marks response fields that contain a generated id or the current time, so that comparisons let them differ. */
export function withEchoes(noise: Noise, bodies: Snapshot, state: Snapshot): Noise {
  const { generated, times, span } = noise;
  const stored = fieldsOf(state);
  const ids = new Set(stored.flatMap(({ field, cell }) => (generated.includes(field) ? idOf(cell) || [] : [])));
  const replied = fieldsOf(bodies);
  const fieldsWith = (matches: (cell: Cell) => boolean): string[] =>
    replied.flatMap(({ field, cell }) => (matches(cell) ? field : []));
  const isInRun = (millis = NaN): boolean => millis >= span.fromMillis && millis <= span.untilMillis;
  return {
    ...noise,
    generated: [...generated, ...fieldsWith((cell) => ids.has(idOf(cell)))],
    times: [...times, ...fieldsWith((cell) => isInRun(millisOf(cell)))],
  };
}

/** Returns each generated value that appears in several fields, with its uses. */
function listSharedIds<Each extends TableRow>(
  rows: readonly Each[],
  generated: ReadonlySet<string>,
): [id: string, uses: { field: string; row: Each }[]][] {
  const uses = rows.flatMap((row) =>
    listFields(row).flatMap(({ field, cell }) => (generated.has(field) ? { id: idOf(cell), field, row } : [])),
  );
  return [...Map.groupBy(uses, ({ id }) => id)].filter(
    ([id, group]) => id !== '' && group.some(({ field }) => field !== group[0]!.field),
  );
}

/** Gives each id that appears in several fields a name that is stable across runs: a hash of the rows containing it. */
function nameReferences(rows: readonly NamedRow[], generated: ReadonlySet<string>): Map<string, string> {
  return new Map(
    listSharedIds(rows, generated).map(([id, uses]) => {
      const places = unorderedText(uses.map(({ field, row }) => `${field} ${row.text}`));
      return [id, createHash('sha256').update(places).digest('base64')];
    }),
  );
}

function findDifferences(
  seen: readonly NamedRow[],
  expected: readonly NamedRow[],
  generated: ReadonlySet<string>,
): RowDifference[] {
  const extra = new Set(subtract(seen, expected));
  const missing = new Set(subtract(expected, seen));
  const create = (
    kind: RowDifference['kind'],
    { table, row }: TableRow,
    fields: ChangedField[] = [],
  ): RowDifference => {
    return { kind, table, row, fields, generated: Object.keys(row).filter((key) => generated.has(`${table}.${key}`)) };
  };
  const changed: RowDifference[] = [];
  for (const { left, right, fields } of listPairs([...extra], [...missing])) {
    if (!extra.has(left) || !missing.has(right)) continue;
    extra.delete(left);
    missing.delete(right);
    changed.push(create('changed', left, fields));
  }
  return [
    ...changed,
    ...[...extra].map((row) => create('extra', row)),
    ...[...missing].map((row) => create('missing', row)),
  ];
}

function subtract(rows: readonly NamedRow[], others: readonly NamedRow[]): NamedRow[] {
  const unmatched = Map.groupBy(others, ({ text }) => text);
  return rows.filter(({ text }) => unmatched.get(text)?.pop() === undefined);
}

/** Pairs each extra row with each missing row in the same table, most similar first, to find rows that changed. */
function listPairs(
  extra: readonly NamedRow[],
  missing: readonly NamedRow[],
): { left: NamedRow; right: NamedRow; fields: ChangedField[] }[] {
  const pairs = extra.slice(0, MAX_PAIRED_ROWS).flatMap((left) =>
    missing
      .slice(0, MAX_PAIRED_ROWS)
      .filter(({ table }) => table === left.table)
      .map((right) => ({ left, right, fields: changedFields(left, right) })),
  );
  // The first column is usually the key.
  const hasOtherKey = ({ left, right }: (typeof pairs)[number]): number =>
    Number(Object.values(left.row)[0] !== Object.values(right.row)[0]);
  return pairs.sort((a, b) => a.fields.length - b.fields.length || hasOtherKey(a) - hasOtherKey(b));
}

type Version = Pick<NamedRow, 'row' | 'named'>;

function changedFields(left: Version, right: Version, prefix = ''): ChangedField[] {
  return Object.keys({ ...left.named, ...right.named }).flatMap((key) => {
    const one = left.named[key];
    const other = right.named[key];
    if (unorderedText(one) === unorderedText(other)) return [];
    const seen = left.row[key];
    const expected = right.row[key];
    if (!isRecord(one) || !isRecord(other)) return { name: prefix + key, seen, expected };
    return changedFields({ row: seen as Row, named: one }, { row: expected as Row, named: other }, `${prefix}${key}.`);
  });
}
