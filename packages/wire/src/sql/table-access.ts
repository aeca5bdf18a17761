/**
 * Guesses which rows a statement touches and which names a query uses, by pattern matching rather than parsing. This
 * only affects what a failure report shows, never whether a run passes.
 */
import { isSecretColumn } from '../secret-names.ts';
import { COMMENT_OR_LITERAL } from './statement-kind.ts';
import type { SqlResult, SqlStatement } from './statement.ts';

/** Describes how a statement accesses its main table. */
export interface TableAccess {
  readonly table: string;
  readonly action: 'read' | 'insert' | 'change';
  /** Known column values of the affected rows, taken from the conditions, the inserted values and the result. */
  readonly known: readonly ColumnValues[];
  /** The columns that the statement sets. */
  readonly assigned: readonly string[];
  /** The columns that the client supplies values for, in either conditions or assignments. */
  readonly given: readonly string[];
  /** Whether the statement reads or changes every row. */
  readonly isUnconditional: boolean;
}

export interface ColumnValues {
  readonly column: string;
  readonly values: readonly string[];
}

/** Describes the SQL query of a failed check, so that the report can show statements that touched the same data. */
export interface QuerySubject {
  readonly type: 'query';
  /** Every word in the query, which includes the table and column names. */
  readonly names: readonly string[];
}

const OPERAND = String.raw`\$\d+|'[^']*(?:''[^']*)*'|-?\d+(?:\.\d+)?`;
const OPERANDS = new RegExp(OPERAND, 'g');
/** Matches `a.id = $1` or `id in (1, 2)`. Requiring the commas prevents exponential backtracking. */
const EQUALITY = new RegExp(
  String.raw`\b(?:(\w+)\.)?(\w+)\s*(?:=\s*(${OPERAND})|\bin\s*\(\s*((?:${OPERAND})(?:\s*,\s*(?:${OPERAND}))*)\s*\))`,
  'g',
);
const FIRST_ROW = /^[^(]*\(([^()]*)\)\s*values\s*\(([^()]*)\)/;
const ITEM = /(?:'[^']*'|[^,'])+/g;
const IS_OPERAND = new RegExp(`^(?:${OPERAND})$`);
/** Matches a column alias, such as `a.id as a_id`. */
const RENAMED = /\b(?:(\w+)\.)?(\w+)\s+as\s+(\w+)/g;
const MAX_ROWS = 100;
/** Values longer than this are unlikely to be identifiers, so they are ignored. */
const MAX_VALUE_LENGTH = 100;

/** Lowercases SQL and strips comments and identifier quotes. Literals are left unchanged. */
function codeOf(text: string): string {
  return text.replace(new RegExp(`(${COMMENT_OR_LITERAL.source})|[^'/-]+`, 'g'), (part, skipped?: string) => {
    if (skipped === undefined) return part.replaceAll('"', '').toLowerCase();
    return skipped.startsWith("'") ? skipped : ' ';
  });
}

export function aboutQuery(sql: string): QuerySubject {
  const code = codeOf(sql).replace(COMMENT_OR_LITERAL, ' ');
  return { type: 'query', names: [...new Set(code.match(/[a-z_]\w*/g))] };
}

/** Describes how a statement accesses its main table, if it has one. All names are lowercased. */
export function accessOf({ text, values, kind }: SqlStatement, result?: SqlResult): TableAccess | undefined {
  if (kind.table === undefined) return undefined;
  const table = kind.table.toLowerCase();
  const code = codeOf(text);
  const aliases = Array.from(code.matchAll(/\bfrom\s+(?:\w+\.)?(\w+)\s+(?:as\s+)?(\w+)/g), ([, name, alias]) =>
    name === table ? alias : table,
  );
  const isOwn = (qualifier: string | undefined): boolean => [undefined, table, ...aliases].includes(qualifier);
  // Use the original case, because lowercasing hides the word boundaries in names such as `passwordHash`.
  const names = [...(text.match(/\w+/g) ?? []), ...(result?.columns ?? [])];
  const secrets = new Set(names.filter(isSecretColumn).map((name) => name.toLowerCase()));
  const known = new Map<string, Set<string>>();
  const add = (column: string, value: string | null | undefined): void => {
    if (typeof value === 'string' && value.length <= MAX_VALUE_LENGTH && !secrets.has(column))
      known.set(column, (known.get(column) ?? new Set<string>()).add(value));
  };
  const valueOf = (operand: string): string | null | undefined =>
    operand.startsWith('$') ? values[Number(operand.slice(1)) - 1] : operand.replace(/^'|'$/g, '');

  const [start = '', ...conditions] = code.split(/\bwhere\b/);
  for (const [, qualifier, column, operand, list] of conditions.join(' ').matchAll(EQUALITY))
    if (isOwn(qualifier)) for (const each of (operand ?? list!).match(OPERANDS)!) add(column!, valueOf(each));
  if (kind.verb === 'INSERT') for (const [column, operand] of listInserted(code)) add(column, valueOf(operand));
  const renamed = new Map(Array.from(code.matchAll(RENAMED), ([, qualifier, name, as]) => [as, { qualifier, name }]));
  for (const [at, shown] of (result?.columns ?? []).map((each) => each.toLowerCase()).entries()) {
    const { qualifier, name = shown } = renamed.get(shown) ?? {};
    if (isOwn(qualifier) && !secrets.has(shown))
      for (const each of result!.rows.slice(0, MAX_ROWS)) add(name, each[at]);
  }

  const action = kind.isWrite ? 'change' : 'read';
  const given = Array.from(code.matchAll(EQUALITY), ([, , column]) => column!);
  return {
    table,
    action: kind.verb === 'INSERT' ? 'insert' : action,
    known: Array.from(known, ([column, each]) => ({ column, values: [...each].slice(0, MAX_ROWS) })),
    assigned: listAssigned(start),
    given: [...new Set(given)],
    isUnconditional: conditions.length === 0 && kind.verb !== 'INSERT',
  };
}

/** Pairs each parameter or literal in an INSERT's first row with its column. */
function listInserted(code: string): (readonly [column: string, operand: string])[] {
  const [, columnList = '', row = ''] = FIRST_ROW.exec(code) ?? [];
  const columns = columnList.split(',');
  const pairs = (row.match(ITEM) ?? []).map((item, at) => [columns[at]?.trim() ?? '', item.trim()] as const);
  return pairs.filter(([, item]) => IS_OPERAND.test(item));
}

/** Returns the columns in a statement's SET clause. */
function listAssigned(beforeWhere: string): string[] {
  const [, assignments = ''] = beforeWhere.replace(COMMENT_OR_LITERAL, ' ').split(/\bset\b/);
  return Array.from(assignments.matchAll(/(?:^|,)\s*(\w+)\s*=/g), ([, column]) => column!);
}

/** Whether two statements appear to touch the same row, with at least one writing it. Two inserts never conflict. */
export function conflicts(left: TableAccess, right: TableAccess): boolean {
  if (left.table !== right.table || (left.action === right.action && left.action !== 'change')) return false;
  if (left.isUnconditional || right.isUnconditional) return true;
  // Ignore columns that are being updated, since they can't identify a row.
  const matches = left.known.flatMap(({ column, values }) => {
    const other = right.known.find((each) => each.column === column);
    if (other === undefined || [...left.assigned, ...right.assigned].includes(column)) return [];
    return values.some((value) => other.values.includes(value));
  });
  return matches.length > 0 && matches.every(Boolean);
}
