/** The JSON of other languages, whose integers have 64 bits. One that a number cannot hold becomes `{ $integer: digits }`. */

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Returns undefined unless the line is an object. */
export function parseObject(line: string): Record<string, any> | undefined {
  if (!line.trimStart().startsWith('{')) return undefined;
  try {
    return JSON.parse(/\d{16}/.test(line) ? line.replace(STRING_OR_NUMBER, keepDigits) : line);
  } catch {
    return undefined;
  }
}

function keepDigits(token: string): string {
  return /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `{"$integer":"${token}"}` : token;
}

export function formatJson(value: unknown): string {
  return JSON.stringify(value ?? null).replace(/\{"\$integer":"(-?\d+)"\}/g, '$1');
}
