/** Quotes words for the user's shell. */
import { printable } from '@barksim/debugger';

export function quoted(word: string, platform = process.platform): string {
  if (platform === 'win32') return quotedForWindows(printable(word));
  // Shells only interpret escaped control characters inside $'...'.
  if (printable(word) !== word) return `$'${printable(word.replaceAll(/['\\]/g, String.raw`\$&`))}'`;
  return /^[A-Za-z0-9_./:=@%+,-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}

/** Quotes a word for both cmd.exe and PowerShell, which have only double quotes in common. */
function quotedForWindows(word: string): string {
  if (/^[A-Za-z0-9_./:=+-]+$/.test(word)) return word;
  // PowerShell expands these inside double quotes. No spelling suits both shells, so use PowerShell's.
  if (/[$`]/.test(word)) return `'${word.replaceAll("'", "''")}'`;
  // A backslash would escape the quote that follows it.
  return `"${word.replaceAll(/\\+(?="|$)/g, '$&$&').replaceAll('"', '""')}"`;
}

/** Returns a command that runs with an environment variable. Windows shells have no common syntax for that. */
export function withVariable(command: string, name: string, value: string, platform = process.platform): string {
  const assignment = `${name}=${quoted(value, platform)}`;
  return platform === 'win32'
    ? `set ${assignment} in your environment, and run ${command}`
    : `${assignment} ${command}`;
}
