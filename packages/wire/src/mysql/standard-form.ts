/** Normalizes a MySQL statement to the syntax that the shared SQL code expects. Assumes the default `sql_mode`. */

/** Matches a single- or double-quoted literal, a quoted identifier, a comment or a parameter. */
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

/** Numbers the parameters (`$1`), double-quotes identifiers, unescapes literals, and drops the `database` qualifier. */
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

/** Escapes a value the way MySQL clients do in string literals. */
export function withBackslashes(value: string): string {
  return value.replace(/['"\\]/g, '\\$&');
}
