/** Fits colored text to the terminal's width. */
import { wrapAnsi } from 'fast-wrap-ansi';

/** Truncates text to a single line, ending it with `…` if anything was removed. */
export function cut(text: string, width: number): string {
  const line = withoutControls(text).replaceAll('\n', ' ');
  const [start = ''] = wrapAnsi(line, width, { hard: true, trim: false, wordWrap: false }).split('\n', 1);
  if (start === line) return line;
  const [shorter = ''] = wrapAnsi(line, width - 1, { hard: true, trim: false, wordWrap: false }).split('\n', 1);
  return `${shorter}…`;
}

export function wrap(text: string, width: number): string[] {
  return wrapAnsi(withoutControls(text), width, { hard: true, trim: false }).split('\n');
}

/** Strips control characters that would move the cursor, as in a process's output. Keeps color codes and newlines. */
function withoutControls(text: string): string {
  return text.replaceAll('\t', '  ').replaceAll(/\p{Cc}(\[[\d;]*m)?/gu, (code, color: string | undefined) => {
    const isColor = code.startsWith('\u001B') && color !== undefined;
    return isColor || code.startsWith('\n') ? code : (color ?? '');
  });
}
