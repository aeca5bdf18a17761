/** Colors for reports and for the debugger. Without color, every function returns its text unchanged. */
import pc from 'picocolors';

/** The functions that color a report's text. */
export interface Style {
  /** Highlights violations, lost data and other problems. */
  readonly bad: (text: string) => string;
  /** Emphasizes headings. */
  readonly strong: (text: string) => string;
  /** Dims secondary text. */
  readonly faint: (text: string) => string;
}

export interface Palette extends Style {
  readonly hasColor: boolean;
  readonly node: (text: string) => string;
  readonly type: (text: string) => string;
  readonly time: (text: string) => string;
  readonly added: (text: string) => string;
  readonly error: (text: string) => string;
}

export function createPalette(hasColor: boolean): Palette {
  // A pipe's `isTTY` is undefined, which would make picocolors fall back to environment variables.
  const { red, bold, dim, cyan, yellow, blue, green } = pc.createColors(Boolean(hasColor));
  const error = (text: string): string => bold(red(text));
  return { hasColor, bad: red, strong: bold, faint: dim, node: cyan, type: yellow, time: blue, added: green, error };
}

export const PLAIN = createPalette(false);
