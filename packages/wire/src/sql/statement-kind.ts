/** Works out what a SQL statement does and which table it affects, by matching keywords rather than parsing. */

/** Matches comments and literals, which must be skipped when searching for keywords. */
export const COMMENT_OR_LITERAL = /--.*|\/\*[^]*?\*\/|'[^']*'/g;
const DOLLAR_QUOTED = /(\$(?:[a-z_]\w*)?\$)[^]*?\1/gi;
const NAME = String.raw`(?:only\s+)?(?:(?:"[^"]+"|\w+)\.)?("[^"]+"|\w+)`;
/** Captures the verb of a write, but not the UPDATE in `FOR UPDATE` or `DO UPDATE`. */
const WRITE_VERB = String.raw`(?<!\b(?:for|key|do)\s+)\b(insert|delete|merge|update|(?<=^\s*)replace)`;
const MODIFIERS = String.raw`(?:(?:or\s+\w+|ignore|low_priority)\s+)*`;
const WRITE = new RegExp(String.raw`${WRITE_VERB}\s+${MODIFIERS}(?:into\s+|from\s+)?${NAME}`, 'i');
/** Patterns for the table or function that a query reads. The second group is set if a function has arguments. */
const SOURCES = [new RegExp(String.raw`\bfrom\s+${NAME}(\([^)])?`, 'i'), /("[^"]+"|\b\w+)\(([^)])?/];
const BUILT_IN_PREFIXES = 'pg|to|current|jsonb?|array|generate|date|has';
const BUILT_IN_NAMES = 'set_config|unnest|exists|coalesce|cast|extract|round|count|(?:get|release)_lock|sleep';
/** Matches commonly used built-in functions. Any other function with arguments is assumed to write. */
const BUILT_IN = new RegExp(String.raw`^(?:(?:${BUILT_IN_PREFIXES})_\w+|${BUILT_IN_NAMES})$`, 'i');
const SYNONYMS: Readonly<Record<string, string>> = { WITH: 'SELECT', START: 'BEGIN', END: 'COMMIT', ABORT: 'ROLLBACK' };

/**
 * Matches the start of a SQL statement, as opposed to a Redis command. Both have `SELECT`, but it counts as SQL,
 * because in Redis it only switches databases.
 */
const SQL_START =
  /^(?:\(|--|\/\*|(?:select|with|table|values|explain|describe|show|begin|insert|update|delete)\b|set\b.*;)/i;

const CATALOG = 'pg_catalog|information_schema|pg_(?:type|class|namespace|range)';
const READS_CATALOG = new RegExp(
  String.raw`^\s*(?:select|with)\b.*\b(?:(?:from|join)\s+"?(?:${CATALOG})\b|version\(\))|^select @@`,
  'is',
);

export interface StatementKind {
  /** The main keyword, such as `UPDATE`. Transaction statements are normalized to `BEGIN`, `COMMIT` or `ROLLBACK`. */
  readonly verb: string;
  /** The table being modified or, for a read, the first table or function. */
  readonly table: string | undefined;
  /** The verb and the table, such as `UPDATE account`. */
  readonly name: string;
  /** Whether the statement modifies data. This is only a guess if it calls a function. */
  readonly isWrite: boolean;
}

export function looksLikeSql(text: string): boolean {
  return SQL_START.test(text);
}

/** Whether a statement reads schema or server metadata, which drivers often do automatically. */
export function readsCatalog(text: string): boolean {
  return READS_CATALOG.test(text);
}

/** Classifies SQL, ignoring values and conditions. If there are several statements, the first write takes priority. */
export function kindOfStatement(text: string): StatementKind {
  const kinds = kindsOfStatements(text);
  return kinds.find(({ isWrite }) => isWrite) ?? kinds.find(({ verb }) => verb === 'SELECT') ?? kinds[0]!;
}

export function kindsOfStatements(text: string): StatementKind[] {
  return text.replace(COMMENT_OR_LITERAL, ' ').replace(DOLLAR_QUOTED, ' ').split(';').map(kindOfCode);
}

/** Classifies a single statement whose comments and literals have been removed. */
function kindOfCode(code: string): StatementKind {
  const keyword = /[a-z]+/i.exec(code)?.[0].toUpperCase() ?? 'empty query';
  const verb = SYNONYMS[keyword] ?? keyword;
  if (!/^(?:SELECT|INSERT|UPDATE|DELETE|MERGE|REPLACE|CALL)$/.test(verb)) return kindOf(verb);
  // Prefer the main statement to the statements in its WITH clause.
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
