/** Brings a statement of MySQL into the form that the other functions for SQL read. It assumes the default `sql_mode`. */

/** A literal in either kind of quotes, a quoted name, a comment or a parameter. */
const TOKEN =
  /'[^'\\]*(?:\\[^][^'\\]*)*'|(?:"[^"\\]*(?:\\[^][^"\\]*)*")+|`[^`]*`(?:\.(?=`))?|(?:#|--[ \t]).*|\/\*[^]*?\*\/|\?/g;
const ESCAPES: Readonly<Record<string, string>> = {
  0: '\0',
  b: '\b',
  n: '\n',
  r: '\r',
  t: '\t',
  Z: '\x1a',
  '%': '\\%',
  _: '\\_',
};

export interface StandardForm {
  readonly text: string;
  readonly parameterCount: number;
}

/** Writes parameters as `$1`, names in double quotes, and literals without backslashes. Leaves out the session's database. */
export function toStandardForm(sql: string, database?: string): StandardForm {
  let parameterCount = 0;
  const text = sql.replace(TOKEN, (token) => {
    switch (token[0]) {
      case '?':
        return `$${(parameterCount += 1)}`;
      case '`':
        return token === `\`${database}\`.` ? '' : token.replaceAll('`', '"');
      case '#':
        return `--${token.slice(1)}`;
      case "'":
      case '"':
        return `'${contentOf(token).replaceAll("'", "''")}'`;
      default:
        return token;
    }
  });
  return { text: text.trim().replace(/;$/, ''), parameterCount };
}

function contentOf(literal: string): string {
  return literal.slice(1, -1).replace(/\\([^])|""/g, (match, escaped?: string) => {
    if (escaped !== undefined) return ESCAPES[escaped] ?? escaped;
    return literal.startsWith('"') ? '"' : match;
  });
}

/** Spells a value as clients do in a literal. */
export function withBackslashes(value: string): string {
  return value.replace(/['"\\]/g, '\\$&');
}
