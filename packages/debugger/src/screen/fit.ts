/** Fits text with color codes into columns of the terminal. */
import { wrapAnsi } from 'fast-wrap-ansi';

/** Returns one line. `…` marks a cut. */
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

/** Removes what would move the cursor, such as escape codes in the output of a process. Keeps codes for colors. */
function withoutControls(text: string): string {
  return text.replaceAll('\t', '  ').replaceAll(/\p{Cc}(\[[\d;]*m)?/gu, (code, color: string | undefined) => {
    const isColor = code.startsWith('\u001B') && color !== undefined;
    return isColor || code.startsWith('\n') ? code : (color ?? '');
  });
}
