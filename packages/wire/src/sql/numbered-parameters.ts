/** Brings a statement of SQLite into the form that the other functions for SQL read. */

/** A literal, a quoted name, a comment or a parameter. */
const TOKEN = /'[^']*'|"[^"]*"|`[^`]*`|--.*|\/\*[^]*?\*\/|\?\d*|[:@$][\p{L}\p{N}_$]+/gu;

/** Writes parameters as `$1`, and names in double quotes. `parameters` has the name of each one. */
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
