/** Shortens the message of a failed assertion for a report. */

const MAX_LINES = 16;
const MAX_LINE_LENGTH = 160;
/** How many characters to show on each side of the first difference between two long lines. */
const CONTEXT = 24;

/**
 * Joins a message into one line, unless it's a diff. Long lines in a diff are trimmed to the area around their first
 * difference.
 */
export function shortenMessage(message: string): string {
  const lines = message
    .trimEnd()
    .split('\n')
    .filter((line) => line.trim() !== '');
  if (!lines.slice(1).some((line) => /^[+-] /.test(line))) return lines.map((line) => line.trim()).join(' ');
  const shortened = lines.map((line, index) => {
    if (line.length <= MAX_LINE_LENGTH) return line;
    const other = lines[line.startsWith('+') ? index + 1 : index - 1] ?? '';
    let same = 1;
    while (same < line.length && line[same] === other[same]) same += 1;
    const start = Math.max(2, same - CONTEXT);
    return `${line.slice(0, 2)}${start > 2 ? '…' : ''}${line.slice(start, same + CONTEXT)}…`;
  });
  const more = lines.length > MAX_LINES ? [`and ${lines.length - MAX_LINES} more lines`] : [];
  return [...shortened.slice(0, MAX_LINES), ...more].join('\n');
}
