/** Puts SQL statements and their results into one line. It does not parse SQL: the texts are only names and stories. */
import type { SqlError, SqlResult, SqlStatement, SqlValue } from './statement.ts';
import { maskParameters, maskRow } from './secret-values.ts';

/** Comments and literals, in which keywords mean nothing. */
const COMMENT_OR_LITERAL = /--.*|\/\*[^]*?\*\/|'[^']*'/g;
const DOLLAR_QUOTED = /(\$(?:[a-z_]\w*)?\$)[^]*?\1/gi;
const NAME = String.raw`(?:only\s+)?(?:(?:"[^"]+"|\w+)\.)?("[^"]+"|\w+)`;
/** Not the UPDATE of `FOR UPDATE` or `DO UPDATE`. */
const WRITE = new RegExp(
  String.raw`(?<!\b(?:for|key|do)\s+)\b(insert|delete|merge|update)\s+(?:or\s+\w+\s+)?(?:into\s+|from\s+)?${NAME}`,
  'i',
);
/** A table, or else a function. The second group is set for a function with arguments. */
const SOURCES = [new RegExp(String.raw`\bfrom\s+${NAME}(\([^)])?`, 'i'), /("[^"]+"|\b\w+)\(([^)])?/];
/** The functions of PostgreSQL that clients often select. Any other function with arguments may write. */
const BUILT_IN =
  /^(?:(?:pg|to|current|jsonb?|array|generate|date|has)_\w+|set_config|unnest|exists|coalesce|cast|extract|round|count)$/i;
const INSERT_OF_ONE_ROW = /^(insert into \w+ ?)\(([\w, ]+)\)( values )\(([\w$, ]+)\)(?! ?,)/i;
/** A literal, or the table before the name of a column. */
const QUALIFIER = /'[^']*'|(?<!\b(?:from|into|update) )\b([a-z_]\w*)\.(?=[a-z_]\w*\b(?!\())/gi;
const SEVERAL_TABLES = /\b(?:join|using|excluded)\b|.\bselect\b|^update\b.*\bfrom\b|\bfrom [\w. ]+,/i;
const SYNONYMS: Readonly<Record<string, string>> = { WITH: 'SELECT', START: 'BEGIN', END: 'COMMIT', ABORT: 'ROLLBACK' };

const MAX_VALUE_LENGTH = 60;
/** Job queues and schema readers send statements of several kilobytes. */
const MAX_STATEMENT_LENGTH = 300;
const MAX_ROWS = 3;
const MAX_COLUMNS = 8;
/** Lists of columns that are longer than this are left out. ORMs name every column. */
const MAX_LIST_LENGTH = 80;

export interface StatementKind {
  /** Such as `UPDATE account`, `SELECT account` or `COMMIT`. */
  readonly name: string;
  /** A guess if the statement calls a function. */
  readonly isWrite: boolean;
}

/** Statements that differ only in their values and conditions have the same kind. */
export function kindOfStatement(text: string): StatementKind {
  const statements = text.replace(COMMENT_OR_LITERAL, ' ').replace(DOLLAR_QUOTED, ' ').split(';');
  const kinds = statements.map(kindOfCode);
  return kinds.find(({ isWrite }) => isWrite) ?? kinds.find(({ name }) => name.startsWith('SELECT')) ?? kinds[0]!;
}

/** `code` is one statement without comments and literals. */
function kindOfCode(code: string): StatementKind {
  const keyword = /[a-z]+/i.exec(code)?.[0].toUpperCase() ?? 'empty query';
  const verb = SYNONYMS[keyword] ?? keyword;
  if (!/^(?:SELECT|INSERT|UPDATE|DELETE|MERGE|CALL)$/.test(verb)) return { name: verb, isWrite: false };
  // The main statement comes before those of its WITH.
  const [, change, table] = WRITE.exec(omitParentheses(code)) ?? WRITE.exec(code) ?? [];
  if (change !== undefined) return { name: `${change.toUpperCase()} ${table!.replaceAll('"', '')}`, isWrite: true };
  const [, quoted, argument] = SOURCES.map((pattern) => pattern.exec(code)).find(Boolean) ?? [];
  if (quoted === undefined) return { name: verb, isWrite: false };
  const source = quoted.replaceAll('"', '');
  return { name: `${verb} ${source}`, isWrite: verb === 'CALL' || (argument !== undefined && !BUILT_IN.test(source)) };
}

function omitParentheses(code: string): string {
  const shorter = code.replace(/\([^()]*\)/g, ' ');
  return shorter === code ? code : omitParentheses(shorter);
}

/** Returns such as `update account set balance = 101 where id = 1`. Leaves out what ORMs add, such as quotes. */
export function describeStatement(statement: SqlStatement): string {
  const { text, values } = maskParameters(statement);
  const plain = text
    .replace(COMMENT_OR_LITERAL, (match) => (match.startsWith("'") ? match : ' '))
    .replace(
      /'[^']*'|"public"\.|"([a-zA-Z_]\w*)"|"[^"]*"/g,
      (match, name?: string) => name ?? (match.endsWith('.') ? '' : match),
    )
    .replace(/\s+/g, ' ')
    .trim()
    .replace(INSERT_OF_ONE_ROW, omitDefaults);
  const short = omitQualifiers(plain).replace(/^(select )(.*?)(?= from )|( returning )(.*)$/gi, shortenList);
  if (short.length <= MAX_STATEMENT_LENGTH) return fillIn(short, values);
  const start = short.slice(0, MAX_STATEMENT_LENGTH / 2).replace(/ \S*$/, '');
  const shown = values.slice(0, MAX_COLUMNS).map(describeValue);
  const list = values.length === 0 ? '' : ` with ${shown.join(', ')}${values.length > MAX_COLUMNS ? ', …' : ''}`;
  return `${fillIn(start, values)} … (${kindOfStatement(text).name}${list})`;
}

function fillIn(text: string, values: SqlStatement['values']): string {
  return text.replace(/'[^']*'|\$(\d+)/g, (match, number?: string) => {
    const value = values[Number(number) - 1];
    return value === undefined ? match : describeValue(value);
  });
}

function omitDefaults(match: string, start: string, columns: string, middle: string, values: string): string {
  const [names, items] = [columns.split(/, ?/), values.split(/, ?/)];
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
  return match.length > MAX_LIST_LENGTH && !match.includes('(') ? `${select ?? returning}…` : match;
}

/** Returns such as `(id 1, balance 100)`, `no rows` or `2 rows`. Empty if the result says nothing, as for BEGIN. */
export function describeResult({ tag, columns, rows }: SqlResult): string {
  if (rows.length > 0) return describeRows(columns, rows);
  const count = /^(?:INSERT \d+|UPDATE|DELETE|MERGE|SELECT|FETCH|COPY) (\d+)$/.exec(tag)?.[1];
  if (count === undefined) return '';
  return count === '0' ? 'no rows' : count === '1' ? '1 row' : `${count} rows`;
}

export function describeRows(columns: SqlResult['columns'], rows: SqlResult['rows']): string {
  const describeColumn = (value: SqlValue, position: number): string => {
    const name = columns[position] ?? '?';
    return name.startsWith('?') ? describeValue(value) : `${name} ${describeValue(value)}`;
  };
  const shown = rows.slice(0, MAX_ROWS).map((row) => {
    const fields = maskRow(columns, row).slice(0, MAX_COLUMNS).map(describeColumn);
    return `(${fields.join(', ')}${row.length > MAX_COLUMNS ? ', …' : ''})`;
  });
  return `${shown.join(', ')}${rows.length > MAX_ROWS ? ` and ${rows.length - MAX_ROWS} more rows` : ''}`;
}

export function describeSqlError({ code, message }: SqlError): string {
  return `error ${code}: ${message}`;
}

function describeValue(value: SqlValue): string {
  return quoteValue(value !== null && value.length > MAX_VALUE_LENGTH ? `${value.slice(0, MAX_VALUE_LENGTH)}…` : value);
}

/** Writes a value as a literal in one line. */
export function quoteValue(value: SqlValue): string {
  if (value === null) return 'NULL';
  return /^-?\d+(?:\.\d+)?$/.test(value) ? value : `'${value.replaceAll("'", "''").replaceAll('\n', '\\n')}'`;
}
