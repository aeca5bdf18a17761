/** Colors of a report. */
export interface Style {
  /** Violations and differences. */
  readonly bad: (text: string) => string;
  /** Headings. */
  readonly strong: (text: string) => string;
  /** Details. */
  readonly faint: (text: string) => string;
}

const unchanged = (text: string): string => text;

export const PLAIN: Style = { bad: unchanged, strong: unchanged, faint: unchanged };
