/**
 * Finds the rows that a statement touches, and the names in a query. It looks for patterns, and does not parse SQL. Stories
 * choose their lines by it, and no verdict depends on it.
 */
import { isSecretColumn } from '../secret-names.ts';
import { COMMENT_OR_LITERAL } from './statement-kind.ts';
import type { SqlResult, SqlStatement } from './statement.ts';

/** The access of a statement to its main table. */
export interface TableAccess {
  readonly table: string;
  readonly action: 'read' | 'insert' | 'change';
  /** The values that its rows are known to have: from its conditions, its inserted values and its result. */
  readonly known: readonly ColumnValues[];
  /** The columns that it sets. */
  readonly assigned: readonly string[];
  /** The columns for which the client gives values, in conditions and assignments. */
  readonly given: readonly string[];
  /** Whether it reads or changes all rows. */
  readonly isUnconditional: boolean;
}

export interface ColumnValues {
  readonly column: string;
  readonly values: readonly string[];
}

/** A fact of a violation: its check is a query with these names. */
export interface QuerySubject {
  readonly type: 'query';
  /** Its tables and columns, among its other words. */
  readonly names: readonly string[];
}

const OPERAND = String.raw`\$\d+|'[^']*(?:''[^']*)*'|-?\d+(?:\.\d+)?`;
const OPERANDS = new RegExp(OPERAND, 'g');
/** Such as `a.id = $1` and `id in (1, 2)`. Without the commas, a list that does not match would take exponential time. */
const EQUALITY = new RegExp(
  String.raw`\b(?:(\w+)\.)?(\w+)\s*(?:=\s*(${OPERAND})|\bin\s*\(\s*((?:${OPERAND})(?:\s*,\s*(?:${OPERAND}))*)\s*\))`,
  'g',
);
const FIRST_ROW = /^[^(]*\(([^()]*)\)\s*values\s*\(([^()]*)\)/;
const ITEM = /(?:'[^']*'|[^,'])+/g;
const IS_OPERAND = new RegExp(`^(?:${OPERAND})$`);
/** Such as `a.id as a_id`. */
const RENAMED = /\b(?:(\w+)\.)?(\w+)\s+as\s+(\w+)/g;
const MAX_ROWS = 100;
/** A longer value does not identify a row. */
const MAX_VALUE_LENGTH = 100;

/** Returns the text in lower case except for its literals, without comments and without the quotes of names. */
function codeOf(text: string): string {
  return text.replace(new RegExp(`(${COMMENT_OR_LITERAL.source})|[^'/-]+`, 'g'), (part, skipped?: string) =>
    skipped === undefined ? part.replaceAll('"', '').toLowerCase() : skipped.startsWith("'") ? skipped : ' ',
  );
}

export function aboutQuery(sql: string): QuerySubject {
  return {
    type: 'query',
    names: [
      ...new Set(
        codeOf(sql)
          .replace(COMMENT_OR_LITERAL, ' ')
          .match(/[a-z_]\w*/g),
      ),
    ],
  };
}

/** All names are in lower case. Returns undefined for a statement without a table. */
export function accessOf({ text, values, kind }: SqlStatement, result?: SqlResult): TableAccess | undefined {
  if (kind.table === undefined) return undefined;
  const [table, code] = [kind.table.toLowerCase(), codeOf(text)];
  const aliases = Array.from(code.matchAll(/\bfrom\s+(?:\w+\.)?(\w+)\s+(?:as\s+)?(\w+)/g), ([, name, alias]) =>
    name === table ? alias : table,
  );
  const isOwn = (qualifier: string | undefined): boolean => [undefined, table, ...aliases].includes(qualifier);
  // Only its original spelling shows the words of a name such as `passwordHash`.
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
  const given = Array.from(code.matchAll(EQUALITY), ([, , column]) => column!);
  const [, columns = '', row = ''] = (kind.verb === 'INSERT' && FIRST_ROW.exec(code)) || [];
  for (const [at, item] of (row.match(ITEM) ?? []).map((each) => each.trim()).entries())
    if (IS_OPERAND.test(item)) add(columns.split(',')[at]?.trim() ?? '', valueOf(item));
  const [, assignments = ''] = start.replace(COMMENT_OR_LITERAL, ' ').split(/\bset\b/);
  const assigned = Array.from(assignments.matchAll(/(?:^|,)\s*(\w+)\s*=/g), ([, column]) => column!);
  const renamed = new Map(Array.from(code.matchAll(RENAMED), ([, qualifier, name, as]) => [as, { qualifier, name }]));
  for (const [at, shown] of (result?.columns ?? []).map((each) => each.toLowerCase()).entries()) {
    const { qualifier, name = shown } = renamed.get(shown) ?? {};
    if (isOwn(qualifier) && !secrets.has(shown))
      for (const each of result!.rows.slice(0, MAX_ROWS)) add(name, each[at]);
  }
  return {
    table,
    action: kind.verb === 'INSERT' ? 'insert' : kind.isWrite ? 'change' : 'read',
    known: Array.from(known, ([column, each]) => ({ column, values: [...each].slice(0, MAX_ROWS) })),
    assigned,
    given: [...new Set(given)],
    isUnconditional: conditions.length === 0 && kind.verb !== 'INSERT',
  };
}

/** Whether two statements seem to touch the same row, and one of them writes it. Two inserts create different rows. */
export function conflicts(left: TableAccess, right: TableAccess): boolean {
  if (left.table !== right.table || (left.action === right.action && left.action !== 'change')) return false;
  if (left.isUnconditional || right.isUnconditional) return true;
  // A column that changes does not identify a row.
  const matches = left.known.flatMap(({ column, values }) => {
    const other = right.known.find((each) => each.column === column);
    if (other === undefined || [...left.assigned, ...right.assigned].includes(column)) return [];
    return values.some((value) => other.values.includes(value));
  });
  return matches.length > 0 && matches.every(Boolean);
}
