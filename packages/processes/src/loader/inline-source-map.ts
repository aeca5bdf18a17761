/**
 * Generates ECMA-426 source maps for debuggers such as Chrome and VS Code. TypeScript modules are compiled in two
 * steps, so their positions are mapped twice.
 */
import { pathToFileURL } from 'node:url';
import { locateOriginal } from '../source-positions.ts';

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Returns a file's source map as a comment. `firstColumn` is where the compiled code starts on the first line. */
export function inlineSourceMap(file: string, original: string, compiledCode: string, firstColumn: number): string {
  let last = { line: 0, column: 0 };
  const mappings = compiledCode.split('\n').map((text, line) => {
    const segments: string[] = [];
    let lastColumn = 0;
    // A debugger can stop at any word or punctuation character.
    for (const { index } of text.matchAll(/[\w$]+|[^\w$\s]/g)) {
      const position = locateOriginal(file, { line, column: index });
      if (segments.length > 0 && position.line === last.line && position.column === last.column) continue;
      const column = line === 0 ? firstColumn + index : index;
      const steps = [column - lastColumn, 0, position.line - last.line, position.column - last.column];
      segments.push(steps.map(encode).join(''));
      lastColumn = column;
      last = position;
    }
    return segments.join(',');
  });
  const sources = [pathToFileURL(file).href];
  const sourcesContent = [original];
  const map = JSON.stringify({ version: 3, sources, sourcesContent, names: [], mappings: mappings.join(';') });
  return `//# sourceMappingURL=data:application/json;base64,${Buffer.from(map).toString('base64')}`;
}

/** Encodes an integer as a Base64 VLQ. */
function encode(value: number): string {
  let rest = value < 0 ? -value * 2 + 1 : value * 2;
  let text = '';
  do {
    const digit = rest % 32;
    rest = Math.floor(rest / 32);
    text += DIGITS[rest > 0 ? digit + 32 : digit];
  } while (rest > 0);
  return text;
}
