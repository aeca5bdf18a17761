/**
 * Reads and writes JSON lines that may contain 64-bit integers. Messages can't hold a bigint, so an integer that is too
 * large for a number becomes `{ $integer: digits }`.
 */
import { parseExactJson } from '@barksim/checkers/internal';
import { ignoringErrors } from '@barksim/processes';

/** Parses a line as a JSON object. Returns undefined for anything else. */
export function parseObject(line: string): Record<string, any> | undefined {
  if (!line.trimStart().startsWith('{')) return undefined;
  return ignoringErrors(() => parseExactJson(line, keepDigits) as Record<string, any>);
}

function keepDigits(literal: string): unknown {
  const value = Number(literal);
  return /^-?\d+$/.test(literal) && !Number.isSafeInteger(value) ? { $integer: literal } : value;
}

export function formatJson(value: unknown): string {
  return JSON.stringify(value ?? null).replace(/\{"\$integer":"(-?\d+)"\}/g, '$1');
}
