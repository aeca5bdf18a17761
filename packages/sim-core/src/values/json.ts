/** Parses text that may or may not be JSON. */

/** Returns undefined for invalid JSON. The parser's own error is dropped because it varies by Node.js version. */
export function tryParseJson(text: string): any {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
