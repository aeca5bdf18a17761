/** Summarizes SQL statements and results on one line. The output is only for display, so it needn't parse the SQL. */
import { maskParameters, maskRow } from './secret-values.ts';
import { COMMENT_OR_LITERAL, kindOfStatement } from './statement-kind.ts';
import type { SqlError, SqlResult, SqlText, SqlValue } from './statement.ts';

const SINGLE_ROW_INSERT = /^(insert into \w+ ?)\(([\w, ]+)\)( values )\(([\w$, ]+)\)(?! ?,)/i;
/** Matches a literal, or a column's table qualifier. */
const QUALIFIER = /'[^']*'|(?<!\b(?:from|into|update) )\b([a-z_]\w*)\.(?=[a-z_]\w*\b(?!\())/gi;
const SEVERAL_TABLES = /\b(?:join|using|excluded)\b|.\bselect\b|^update\b.*\bfrom\b|\bfrom [\w. ]+,/i;

const MAX_VALUE_LENGTH = 60;
/** Longer statements are abbreviated. Job queues and schema introspection can send several kilobytes of SQL. */
const MAX_STATEMENT_LENGTH = 300;
const MAX_ROWS = 3;
const MAX_COLUMNS = 8;
/** Column lists with more characters than this are elided, because ORMs tend to list every column. */
const MAX_LIST_LENGTH = 80;

/** Formats a statement with its values and without ORM noise, as in `update account set balance = 101 where id = 1`. */
export function describeStatement(statement: SqlText): string {
  const { text, values } = maskParameters(statement);
  const plain = text
    .replace(COMMENT_OR_LITERAL, (match) => (match.startsWith("'") ? match : ' '))
    .replace(
      /'[^']*'|"public"\.|"([a-zA-Z_]\w*)"|"[^"]*"/g,
      (match, name?: string) => name ?? (match.endsWith('.') ? '' : match),
    )
    .replace(/\s+/g, ' ')
    .trim()
    .replace(SINGLE_ROW_INSERT, omitDefaults);
  const short = omitQualifiers(plain).replace(/^(select )(.*?)(?= from )|( returning )(.*)$/gi, shortenList);
  if (short.length <= MAX_STATEMENT_LENGTH) return fillIn(short, values);
  const start = short.slice(0, MAX_STATEMENT_LENGTH / 2).replace(/ \S*$/, '');
  const shown = values.slice(0, MAX_COLUMNS).map(describeValue);
  const list = values.length === 0 ? '' : ` with ${shown.join(', ')}${values.length > MAX_COLUMNS ? ', …' : ''}`;
  return `${fillIn(start, values)} … (${kindOfStatement(text).name}${list})`;
}

function fillIn(text: string, values: SqlText['values']): string {
  return text.replace(/'[^']*'|\$(\d+)/g, (match, number?: string) => {
    const value = values[Number(number) - 1];
    return value === undefined ? match : describeValue(value);
  });
}

function omitDefaults(match: string, start: string, columns: string, middle: string, values: string): string {
  const names = columns.split(/, ?/);
  const items = values.split(/, ?/);
  const isGiven = (_: string, position: number): boolean => items[position]?.toLowerCase() !== 'default';
  if (!items.some(isGiven) || items.every(isGiven)) return match;
  return `${start}(${names.filter(isGiven).join(', ')})${middle}(${items.filter(isGiven).join(', ')})`;
}

/** Turns `account.id` into `id`, if the statement has only one table. */
function omitQualifiers(text: string): string {
  if (SEVERAL_TABLES.test(text)) return text;
  return text.replace(QUALIFIER, (match, table?: string) => (table === undefined ? match : ''));
}

function shortenList(match: string, select?: string, _columns?: string, returning?: string): string {
  // A RETURNING list is redundant, because the result shows the column names.
  const isOmitted = match.length > MAX_LIST_LENGTH || /^ returning \w+(?:, ?\w+)+$/i.test(match);
  return isOmitted && !match.includes('(') ? `${select ?? returning}…` : match;
}

/** Summarizes a result, as in `(id 1, balance 100)`, `no rows` or `2 rows`. Empty for statements such as BEGIN. */
export function describeResult({ tag, columns, rows }: SqlResult): string {
  if (rows.length > 0) return describeRows(firstRowsOf({ columns, rows }));
  const count = /^(?:INSERT \d+|UPDATE|DELETE|MERGE|SELECT|FETCH|COPY) (\d+)$/.exec(tag)?.[1];
  if (count === undefined) return '';
  if (count === '0') return 'no rows';
  return count === '1' ? '1 row' : `${count} rows`;
}

/** The first few rows of a result, with sensitive columns masked. */
export interface FirstRows extends Pick<SqlResult, 'columns' | 'rows'> {
  /** The total number of rows. */
  readonly count: number;
  /** Whether the rows are MongoDB documents. If so, values are already formatted, and null means a missing field. */
  readonly areDocuments?: boolean;
}

export function firstRowsOf({ columns, rows }: Pick<SqlResult, 'columns' | 'rows'>): FirstRows {
  return { columns, rows: rows.slice(0, MAX_ROWS).map((row) => maskRow(columns, row)), count: rows.length };
}

/**
 * Formats rows on one line. Wide rows are narrowed to the `wanted` columns, if any are present. The names in `wanted`
 * must be lowercase, and they also match ORM aliases such as `Account_balance`.
 */
export function describeRows(
  { columns, rows, count, areDocuments }: FirstRows,
  wanted: readonly string[] = [],
): string {
  const isWanted = (column: string): boolean => wanted.some((name) => `_${column.toLowerCase()}`.endsWith(`_${name}`));
  const shown = rows.map((row) => {
    const all = row.flatMap((value, position) => {
      const name = columns[position] ?? '?';
      if (areDocuments) return value === null ? [] : { name, text: `${name}: ${value}` };
      return { name, text: name.startsWith('?') ? describeValue(value) : `${name} ${describeValue(value)}` };
    });
    const join = (fields: typeof all): string => fields.map(({ text }) => text).join(', ');
    const narrowed = all.filter(({ name }) => isWanted(name));
    const fields = (join(all).length > MAX_LIST_LENGTH && narrowed.length > 0 ? narrowed : all).slice(0, MAX_COLUMNS);
    const list = `${join(fields)}${fields.length < all.length ? ', …' : ''}`;
    return areDocuments ? `{ ${list} }` : `(${list})`;
  });
  const rest = count > rows.length ? ` and ${count - rows.length} more ${areDocuments ? 'documents' : 'rows'}` : '';
  return shown.join(', ') + rest;
}

export function describeSqlError({ code, message }: SqlError): string {
  return `error ${code}: ${message}`;
}

function describeValue(value: SqlValue): string {
  return quoteValue(value !== null && value.length > MAX_VALUE_LENGTH ? `${value.slice(0, MAX_VALUE_LENGTH)}…` : value);
}

/** Formats a value as a single-line SQL literal. */
export function quoteValue(value: SqlValue): string {
  if (value === null) return 'NULL';
  return /^-?\d+(?:\.\d+)?$/.test(value) ? value : `'${value.replaceAll("'", "''").replaceAll('\n', '\\n')}'`;
}
