/** Normalizes a SQLite statement to the syntax that the shared SQL code expects. */

/** Matches a literal, a quoted identifier, a comment or a parameter. */
const TOKEN = /'[^']*'|"[^"]*"|`[^`]*`|--.*|\/\*[^]*?\*\/|\?\d*|[:@$][\p{L}\p{N}_$]+/gu;

/** Numbers the parameters (`$1`) and double-quotes identifiers. `parameters` lists the parameter names in order. */
export function withNumberedParameters(sql: string, parameters: readonly (string | null | undefined)[]): string {
  let highest = 0;
  return sql
    .trim()
    .replace(/;$/, '')
    .replace(TOKEN, (token) => {
      if (token.startsWith('`')) return `"${token.slice(1, -1)}"`;
      const isNumbered = token.startsWith('?');
      const number = isNumbered ? Number(token.slice(1)) || highest + 1 : parameters.indexOf(token) + 1;
      highest = Math.max(highest, number);
      return number === 0 ? token : `$${number}`;
    });
}
