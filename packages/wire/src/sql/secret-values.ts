/** Finds the values of sensitive columns, such as `password`, in statements and rows. */
import { fromHex } from '../bytes.ts';
import { isSecretColumn } from '../secret-names.ts';
import type { SqlText, SqlValue } from './statement.ts';

/** A cheap prefilter that rules out most statements with no sensitive columns. */
const HINT = /token|secret|pass|pwd|credential|cookie|jwt|dsn|key|identified/i;
/** A parameter or a literal. */
const OPERAND = String.raw`\$\d+|'(?:[^']|'')*'`;
/** A column and its operands, as in `password = $1`, `password = crypt($1, …)` and `api_key in ($1, $2)`. */
const COMPARISON = new RegExp(
  String.raw`\b(\w+)"?\s*(?:(?:=|<>|!=)\s*(?:\w*\s*\(\s*)?(${OPERAND})|\bin\s*\(((?:\s*(?:${OPERAND})\s*,?)+))`,
  'gi',
);
const INSERT = /\b(?:insert|replace)\s[^(]*\(([^()]*)\)\s*values?\s*/gi;
/** Captures the password in CREATE ROLE, ALTER USER and SET PASSWORD. */
const ROLE_PASSWORD = new RegExp(
  String.raw`\b(?:password\s|password\s+for\s+[^\s=]+\s*=|identified\s+(?:with\s+\S+\s+)?by)\s*(${OPERAND})`,
  'gi',
);
const OPERANDS = new RegExp(OPERAND, 'g');
const TOKENS = new RegExp(String.raw`${OPERAND}|\w+|\S`, 'g');

/** Returns the parameters and literals used with sensitive columns, exactly as they appear in the SQL. */
function findOperands(text: string): string[] {
  if (!HINT.test(text)) return [];
  const compared = [...text.matchAll(COMPARISON)].flatMap(([, column, operand, list]) =>
    isSecretColumn(column!) ? ((operand ?? list!).match(OPERANDS) ?? []) : [],
  );
  const inserted = [...text.matchAll(INSERT)].flatMap(({ 0: start, 1: columns, index }) => {
    const isSecret = columns!.split(',').map((column) => isSecretColumn(column.trim().replaceAll('"', '')));
    return isSecret.includes(true) ? findInserted(text.slice(index + start.length), isSecret) : [];
  });
  return [...compared, ...inserted, ...Array.from(text.matchAll(ROLE_PASSWORD), ([, literal]) => literal!)];
}

/** Returns the operands that an INSERT assigns to sensitive columns. `rows` is the SQL after VALUES. */
function findInserted(rows: string, isSecret: readonly boolean[]): string[] {
  const operands: string[] = [];
  let depth = 0;
  let position = 0;
  for (const [token] of rows.matchAll(TOKENS)) {
    if (token === '(' || token === '[') depth += 1;
    else if (token === ')' || token === ']') depth -= 1;
    else if (depth <= 0 && token !== ',') break;
    else if (token === ',' && depth <= 1) position = depth === 0 ? 0 : position + 1;
    else if (isSecret[position] === true && /^[$']./s.test(token)) operands.push(token);
  }
  return operands;
}

/** Returns the forms to mask for a value. Binary values are displayed in hex, but appear as raw bytes in packets. */
function spellingsOf(value: SqlValue | undefined): string[] {
  if (value === undefined || value === null) return [];
  return value.startsWith('\\x') ? [value, fromHex(value.slice(2))] : [value];
}

export function secretsOfStatement({ text, values }: SqlText): string[] {
  return findOperands(text).flatMap((operand) =>
    operand.startsWith('$')
      ? spellingsOf(values[Number(operand.slice(1)) - 1])
      : [operand.slice(1, -1), operand.slice(1, -1).replaceAll("''", "'")],
  );
}

/** Caches the positions of sensitive columns. All rows in a result share the same `columns` array. */
const positionsByColumns = new WeakMap<readonly string[], number[]>();

export function secretsOfRow(columns: readonly string[], row: readonly SqlValue[]): string[] {
  let positions = positionsByColumns.get(columns);
  if (positions === undefined) {
    positions = columns.flatMap((name, at) => (isSecretColumn(name) ? at : []));
    positionsByColumns.set(columns, positions);
  }
  return positions.flatMap((at) => spellingsOf(row[at]));
}

const starsFor = (value: SqlValue): SqlValue => value && '*'.repeat(value.length);

/** Masks the parameters for sensitive columns, even if they are too short or common to be masked elsewhere. */
export function maskParameters({ text, values }: SqlText): SqlText {
  const operands = new Set(findOperands(text));
  return { text, values: values.map((value, at) => (operands.has(`$${at + 1}`) ? starsFor(value) : value)) };
}

export function maskRow(columns: readonly string[], row: readonly SqlValue[]): SqlValue[] {
  return row.map((value, at) => (isSecretColumn(columns[at] ?? '') ? starsFor(value) : value));
}
