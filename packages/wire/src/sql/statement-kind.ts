/** Finds what an SQL statement does, and to which table. It looks for keywords, and does not parse SQL. */

/** Comments and literals, in which keywords mean nothing. */
export const COMMENT_OR_LITERAL = /--.*|\/\*[^]*?\*\/|'[^']*'/g;
const DOLLAR_QUOTED = /(\$(?:[a-z_]\w*)?\$)[^]*?\1/gi;
const NAME = String.raw`(?:only\s+)?(?:(?:"[^"]+"|\w+)\.)?("[^"]+"|\w+)`;
/** Not the UPDATE of `FOR UPDATE` or `DO UPDATE`. */
const WRITE = new RegExp(
  String.raw`(?<!\b(?:for|key|do)\s+)\b(insert|delete|merge|update|(?<=^\s*)replace)\s+(?:(?:or\s+\w+|ignore|low_priority)\s+)*(?:into\s+|from\s+)?${NAME}`,
  'i',
);
/** A table, or else a function. The second group is set for a function with arguments. */
const SOURCES = [new RegExp(String.raw`\bfrom\s+${NAME}(\([^)])?`, 'i'), /("[^"]+"|\b\w+)\(([^)])?/];
/** The built-in functions that clients often select. Any other function with arguments may write. */
const BUILT_IN =
  /^(?:(?:pg|to|current|jsonb?|array|generate|date|has)_\w+|set_config|unnest|exists|coalesce|cast|extract|round|count|(?:get|release)_lock|sleep)$/i;
const SYNONYMS: Readonly<Record<string, string>> = { WITH: 'SELECT', START: 'BEGIN', END: 'COMMIT', ABORT: 'ROLLBACK' };

/** The start of a statement. Redis has SELECT too, but it is of no use as a single command. */
const SQL_START =
  /^(?:\(|--|\/\*|(?:select|with|table|values|explain|describe|show|begin|insert|update|delete)\b|set\b.*;)/i;

const READS_CATALOG =
  /^\s*(?:select|with)\b.*\b(?:(?:from|join)\s+"?(?:pg_catalog|information_schema|pg_(?:type|class|namespace|range))\b|version\(\))|^select @@/is;

export interface StatementKind {
  /** Such as `UPDATE` or `SELECT`. Transactions start with `BEGIN`, and end with `COMMIT` or `ROLLBACK`, however they are spelled. */
  readonly verb: string;
  /** The table that it changes. Otherwise the first table or function that it reads. */
  readonly table: string | undefined;
  /** The verb and the table, such as `UPDATE account`. */
  readonly name: string;
  /** A guess if the statement calls a function. */
  readonly isWrite: boolean;
}

/** Whether a query that a user has typed is SQL. */
export function looksLikeSql(text: string): boolean {
  return SQL_START.test(text);
}

/** Whether a statement asks about the schema or the server, as drivers do by themselves. */
export function readsCatalog(text: string): boolean {
  return READS_CATALOG.test(text);
}

/** Statements that differ only in their values and conditions have the same kind. Of several, the first write counts. */
export function kindOfStatement(text: string): StatementKind {
  const kinds = kindsOfStatements(text);
  return kinds.find(({ isWrite }) => isWrite) ?? kinds.find(({ verb }) => verb === 'SELECT') ?? kinds[0]!;
}

/** Returns the kind of each statement in a text. */
export function kindsOfStatements(text: string): StatementKind[] {
  return text.replace(COMMENT_OR_LITERAL, ' ').replace(DOLLAR_QUOTED, ' ').split(';').map(kindOfCode);
}

/** `code` is one statement without comments and literals. */
function kindOfCode(code: string): StatementKind {
  const keyword = /[a-z]+/i.exec(code)?.[0].toUpperCase() ?? 'empty query';
  const verb = SYNONYMS[keyword] ?? keyword;
  if (!/^(?:SELECT|INSERT|UPDATE|DELETE|MERGE|REPLACE|CALL)$/.test(verb)) return kindOf(verb);
  // The main statement comes before those of its WITH.
  const [, change, table] = WRITE.exec(omitParentheses(code)) ?? WRITE.exec(code) ?? [];
  if (change !== undefined) return kindOf(change.toUpperCase(), table!.replaceAll('"', ''), true);
  const [, quoted, argument] = SOURCES.map((pattern) => pattern.exec(code)).find(Boolean) ?? [];
  if (quoted === undefined) return kindOf(verb);
  const source = quoted.replaceAll('"', '');
  return kindOf(verb, source, verb === 'CALL' || (argument !== undefined && !BUILT_IN.test(source)));
}

function kindOf(verb: string, table?: string, isWrite = false): StatementKind {
  return { verb, table, name: table === undefined ? verb : `${verb} ${table}`, isWrite };
}

function omitParentheses(code: string): string {
  const shorter = code.replace(/\([^()]*\)/g, ' ');
  return shorter === code ? code : omitParentheses(shorter);
}
