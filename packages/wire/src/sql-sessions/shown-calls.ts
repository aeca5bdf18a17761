/** Formats a statement and its results for display, in the same way for every SQL database. */
import type { ShownReply, ShownRequest } from '../calls/shown.ts';
import { maskParameters, maskRow } from '../sql/secret-values.ts';
import { describeResult, describeStatement, quoteValue } from '../sql/statement-text.ts';
import type { SqlResult, SqlStatement } from '../sql/statement.ts';

const MAX_ROWS = 100;
const JOIN = '(?:(?:left|right|inner|cross|full) )?(?:outer )?join';
const CLAUSE = `from|where|values|set|returning|having|limit|union|on conflict|for update|(?:group|order) by|${JOIN}`;
/** Matches a quoted string, or the space before a clause. */
const SQL_PART = new RegExp(
  String.raw`('[^']*'|"[^"]*")|(?<!\b(?:delete|distinct|left|right|inner|outer|cross|full)) (?=(?:${CLAUSE})\b)`,
  'gi',
);

/** Formats a statement as a request whose body is the SQL text, followed by one comment per parameter. */
export function describeSqlRequest(statement: SqlStatement): ShownRequest {
  const { text, values } = maskParameters(statement);
  const body = [text.trim(), ...values.map((value, at) => `-- $${at + 1} = ${quoteValue(value)}`)].join('\n');
  const isRead = statement.kind.verb === 'SELECT';
  return { title: describeStatement(statement), request: { body }, isCommand: true, ...(isRead && { isRead }) };
}

export function describeSqlReply(results: readonly SqlResult[]): ShownReply {
  const counts = results.map(({ tag }) => describeResult({ tag, columns: [], rows: [] }));
  const outcome = counts.findLast((count) => count !== '');
  return {
    ...(outcome === undefined ? { outcome: 'done', status: '' } : { outcome }),
    isFailed: false,
    reply: { body: results.flatMap(listRows).join('\n') },
  };
}

/** Returns a line such as `(id 1, balance 100)` for each row. */
function listRows({ columns, rows }: SqlResult): string[] {
  const lines = rows.slice(0, MAX_ROWS).map((row) => {
    const names = row.map((_, at) => (columns[at]?.startsWith('?') === false ? `${columns[at]} ` : ''));
    const fields = maskRow(columns, row).map((value, at) => names[at] + quoteValue(value));
    return `(${fields.join(', ')})`;
  });
  return rows.length > MAX_ROWS ? [...lines, `… ${rows.length - MAX_ROWS} more rows`] : lines;
}

/** Puts each SQL clause on its own line. Statements that already span several lines are left unchanged. */
export function formatSql(text: string): string {
  // Don't reformat the trailing comments that hold the parameter values.
  const [statement] = text.split('\n-- $', 1) as [string];
  if (statement.includes('\n')) return text;
  return statement.replaceAll(SQL_PART, (_part, quoted?: string) => quoted ?? '\n') + text.slice(statement.length);
}
